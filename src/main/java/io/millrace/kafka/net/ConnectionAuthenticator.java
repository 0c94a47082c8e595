package io.millrace.kafka.net;

import io.millrace.kafka.api.ClientSoftware;
import io.millrace.kafka.api.RequestObserver;
import io.millrace.kafka.api.SaslExchange;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the principal of a connection and decides which requests are allowed before authentication. Confined to the
 * connection's event loop. On a listener without authentication, all requests are accepted immediately.
 */
class ConnectionAuthenticator {
    private final Peer peer;
    private final boolean encrypted;
    private Caller caller;
    /** The caller's permissions at its last request; null before the first. */
    private @Nullable Access access;

    private boolean proven;
    private boolean greeted;
    private RequestObserver watch = RequestObserver.NONE;
    private String clientId = "";
    private ClientSoftware software = ClientSoftware.UNKNOWN;

    /**
     * Starts unauthenticated.
     *
     * @param anonymous the principal of unauthenticated clients
     */
    ConnectionAuthenticator(Peer peer, boolean encrypted, String anonymous) {
        this.peer = peer;
        this.caller = new Caller(anonymous, peer.clientHost());
        this.encrypted = encrypted;
    }

    ConnectionAuthenticator(Peer peer, boolean encrypted) {
        this(peer, encrypted, Caller.ANONYMOUS);
    }

    final Peer peer() {
        return peer;
    }

    /** Returns the current caller. */
    final Caller caller() {
        return caller;
    }

    /** Returns the caller's permissions under the current ACLs. */
    final Access access(AclAuthorizer control) {
        Access now = control.of(caller, access);
        access = now;
        return now;
    }

    final boolean isEncrypted() {
        return encrypted;
    }

    final ClientSoftware software() {
        return software;
    }

    final void isRunning(ClientSoftware known) {
        software = known;
    }

    /** Sets the observer that is notified of authentication attempts. */
    final void seenBy(RequestObserver watch) {
        this.watch = watch;
    }

    /** Records the client ID. */
    final void isCalled(String id) {
        clientId = id;
    }

    /**
     * Reports the outcome of an authentication attempt.
     *
     * @param complaint the failure reason; empty on success
     */
    final void tell(String user, Set<String> groups, String mechanism, String complaint) {
        Caller who = new Caller("User:" + user, peer.clientHost(), groups);
        watch.login(new AuditedCaller(who, peer.listener(), encrypted, clientId), mechanism, complaint);
    }

    /** Returns whether the connection is ready for requests. */
    boolean isIn() {
        return greeted;
    }

    /** Whether the listener uses TLS and the handshake has not completed yet. */
    final boolean awaitsTlsHandshake() {
        return encrypted && !greeted;
    }

    /** Records that the TLS handshake has completed. */
    final void greeted() {
        greeted = true;
    }

    /** Records that the client has authenticated as this user, with these groups. */
    final void is(String user, Set<String> groups) {
        caller = new Caller("User:" + user, peer.clientHost(), groups);
        access = null;
        proven = true;
    }

    /** Returns whether the client has authenticated by some means other than a delegation token. */
    boolean provedItself() {
        return proven;
    }

    /** Returns the reason for rejecting a request, or empty if it is accepted. The frame starts with the API key. */
    Optional<String> complaint(ByteBuf frame) {
        return Optional.empty();
    }

    /** Returns the reason for rejecting a frame of this length without reading it, if any. */
    Optional<String> lengthViolation(int length) {
        return Optional.empty();
    }

    /** Returns the reason why all further requests are rejected, or empty while the authentication is valid. */
    Optional<String> end() {
        return Optional.empty();
    }

    /** Returns whether the next frame is a raw SASL token from an old client rather than a request. */
    boolean takesBareMessages() {
        return false;
    }

    /** Returns the response to a raw SASL token, or empty if the connection must be closed instead. */
    Future<Optional<String>> answerBare(byte[] message) {
        return Future.succeededFuture(Optional.empty());
    }

    SaslExchange dialog() {
        return SaslExchange.NONE;
    }
}
