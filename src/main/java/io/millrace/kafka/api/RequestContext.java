package io.millrace.kafka.api;

import io.millrace.monitoring.clients.ClientActivity;
import io.millrace.security.access.Access;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The caller and connection of a request: everything a handler needs besides the request itself. Confined to the
 * connection's event loop.
 */
public interface RequestContext {
    /** Version of the request, as in its header. */
    short apiVersion();

    /** The ID with which the client matches the response to its request. */
    default int correlationId() {
        return 0;
    }

    /** Client id of the request header; empty when the client sent none. */
    String clientId();

    /** Address of the machine the client connects from, without a port. */
    String clientHost();

    /** Host and port that the client connects from. */
    String clientAddress();

    /** Host name or address on which the client reached this broker; advertised when nothing else is configured. */
    String localHost();

    /** Port on which the client reached this broker. */
    int localPort();

    /** Name of the listener, for example {@code PLAINTEXT}. */
    String listener();

    /** The authenticated caller and its groups; {@code User:ANONYMOUS} without authentication. */
    Caller caller();

    /** The caller's principal, as {@code User:name}. */
    default String principal() {
        return caller().principal();
    }

    /** Whether the client authenticated by a means other than a delegation token. */
    default boolean isNonTokenAuthenticated() {
        return false;
    }

    /** The software that the client reported on this connection. */
    default ClientSoftware software() {
        return ClientSoftware.UNKNOWN;
    }

    /** Records the software that the client reports. */
    default void setSoftware(ClientSoftware software) {}

    /** Whether the connection uses TLS. */
    default boolean isEncrypted() {
        return false;
    }

    /** Whether the connection is safe from eavesdropping: it uses TLS or stays on one machine. */
    default boolean isConfidential() {
        return false;
    }

    /** The connection's SASL exchange. */
    default SaslExchange sasl() {
        return SaslExchange.NONE;
    }

    /** The client's permissions. */
    Access access();

    /** Whether the client is authorized for an operation on the named resource. */
    default boolean isAuthorized(Operation operation, ResourceKind kind, String name) {
        return access().allows(operation, kind, name);
    }

    /** Returns the reason for denying a request for this single resource, if any. */
    default Optional<RequestDeniedException> authorizationError(Operation operation, ResourceKind kind, String name) {
        return isAuthorized(operation, kind, name)
                ? Optional.empty()
                : Optional.of(RequestDeniedException.of(this, operation, kind, name));
    }

    /**
     * Charges partitions to be created or deleted against the client's mutation quota.
     *
     * @param refuses whether the client understands the quota error; if not, the request is allowed and the client is
     *     throttled
     * @return whether the request may proceed
     */
    default boolean tryRecordMutations(int partitions, boolean refuses) {
        return true;
    }

    /** Throttles the client after this response, regardless of its quotas. */
    default void throttle(long waitMs) {}

    /** Tells the audit log what this request does to a resource, if that depends on the state before the request. */
    default void setAuditActivity(String resource, Activity activity) {}

    /** Returns the activity that the handler has set for a resource. */
    default Optional<Activity> auditActivity(String resource) {
        return Optional.empty();
    }

    /** The counters of the client, or null if it is not tracked. */
    default @Nullable ClientActivity activity() {
        return null;
    }

    /** Sends no response to this request (produce with acks=0). */
    void suppressResponse();

    /**
     * Registers an action to run when either side closes the connection. It runs on the event loop and must not block.
     *
     * @param about the action's key: a later action with an equal key replaces it
     */
    default void onClose(Object about, Runnable action) {}

    /** Whether either side has closed the connection. */
    default boolean isDisconnected() {
        return false;
    }

    /** Closes the connection after earlier responses are sent, and logs the reason. */
    void closeConnection(String reason);
}
