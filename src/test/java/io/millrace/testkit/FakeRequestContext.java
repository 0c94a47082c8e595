package io.millrace.testkit;

import io.millrace.kafka.api.RequestContext;
import io.millrace.security.access.Access;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A request context without a socket; remembers what the handler asked of the connection. */
public final class FakeRequestContext implements RequestContext {
    /** What somebody may do who may do nothing. */
    public static final Access NOTHING = new Access() {
        @Override
        public int authorizedOperations(ResourceKind kind, String name) {
            return 0;
        }

        @Override
        public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
            return false;
        }
    };

    private final short apiVersion;
    private final boolean confidential;
    private final Map<String, Activity> auditActivities = new HashMap<>();
    private Access access = Access.ALLOW_ALL;
    private boolean suppressed;
    private Optional<String> closeReason = Optional.empty();

    public FakeRequestContext(int apiVersion) {
        this(apiVersion, true);
    }

    /** As above; without {@code confidential} others may read along. */
    public FakeRequestContext(int apiVersion, boolean confidential) {
        this.apiVersion = (short) apiVersion;
        this.confidential = confidential;
    }

    @Override
    public void setAuditActivity(String resource, Activity activity) {
        auditActivities.put(resource, activity);
    }

    @Override
    public Optional<Activity> auditActivity(String resource) {
        return Optional.ofNullable(auditActivities.get(resource));
    }

    @Override
    public boolean isConfidential() {
        return confidential;
    }

    @Override
    public boolean isNonTokenAuthenticated() {
        return true;
    }

    /** Whether the handler asked for no answer. */
    public boolean suppressed() {
        return suppressed;
    }

    /** Why the handler asked to close the connection, if it did. */
    public Optional<String> closeReason() {
        return closeReason;
    }

    @Override
    public short apiVersion() {
        return apiVersion;
    }

    @Override
    public String clientId() {
        return "test-client";
    }

    @Override
    public String clientHost() {
        return "127.0.0.1";
    }

    @Override
    public String clientAddress() {
        return "127.0.0.1:50000";
    }

    @Override
    public String localHost() {
        return "broker.example";
    }

    @Override
    public int localPort() {
        return 9092;
    }

    @Override
    public Access access() {
        return access;
    }

    /** What the client may do; everything unless this is called. */
    public FakeRequestContext with(Access access) {
        this.access = access;
        return this;
    }

    @Override
    public String listener() {
        return "PLAINTEXT";
    }

    @Override
    public Caller caller() {
        return new Caller(Caller.ANONYMOUS, clientHost());
    }

    @Override
    public void suppressResponse() {
        suppressed = true;
    }

    @Override
    public void closeConnection(String reason) {
        closeReason = Optional.of(reason);
    }
}
