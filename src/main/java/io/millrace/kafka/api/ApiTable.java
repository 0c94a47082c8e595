package io.millrace.kafka.api;

import io.millrace.common.Invariants;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The Kafka APIs that this broker serves, with their versions and handlers. Unlisted APIs are unsupported, and
 * ApiVersions is served from this table. Immutable.
 */
public final class ApiTable {
    private final Map<ApiKeys, Entry> entries;
    private final AclAuthorizer authorizer;
    private final RequestObserver observer;

    private ApiTable(Map<ApiKeys, Entry> entries, AclAuthorizer authorizer, RequestObserver observer) {
        this.entries = entries;
        this.authorizer = authorizer;
        this.observer = observer;
    }

    /** Returns a copy of this table that authorizes requests with {@code control}. */
    public ApiTable withAuthorizer(AclAuthorizer control) {
        return new ApiTable(entries, control, observer);
    }

    /** Returns a copy of this table with an observer of all requests. */
    public ApiTable withObserver(RequestObserver observer) {
        return new ApiTable(entries, authorizer, observer);
    }

    /** Returns the request observer. */
    public RequestObserver observer() {
        return observer;
    }

    /** Returns the authorizer. */
    public AclAuthorizer authorizer() {
        return authorizer;
    }

    /** Starts an empty table. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the entry for a key; empty if this broker does not serve it. */
    public Optional<Entry> find(ApiKeys key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** All entries, by ascending key. */
    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /** One API with its versions and handler. Immutable. */
    public static final class Entry {
        private final ApiKeys key;
        private final short minVersion;
        private final short maxVersion;
        private final ApiHandler<ApiMessage, ? extends ApiMessage> handler;
        private final RequiredPermission<ApiMessage> requiredPermission;

        private Entry(
                ApiKeys key,
                int minVersion,
                int maxVersion,
                RequiredPermission<ApiMessage> requiredPermission,
                ApiHandler<ApiMessage, ? extends ApiMessage> handler) {
            this.requiredPermission = requiredPermission;
            this.key = key;
            this.minVersion = (short) minVersion;
            this.maxVersion = (short) maxVersion;
            this.handler = handler;
        }

        private Entry interceptedBy(RequestInterceptor interceptor) {
            ApiHandler<ApiMessage, ApiMessage> next =
                    (context, request) -> handle(context, request).map(response -> response);
            ApiHandler<ApiMessage, ApiMessage> first =
                    (context, request) -> interceptor.intercept(context, request, next);
            return new Entry(key, minVersion, maxVersion, RequiredPermission.none(), first);
        }

        public ApiKeys key() {
            return key;
        }

        public short minVersion() {
            return minVersion;
        }

        public short maxVersion() {
            return maxVersion;
        }

        /** Returns whether this version is supported. */
        public boolean supports(short version) {
            return version >= minVersion && version <= maxVersion;
        }

        /** Authorizes a decoded request and passes it to the handler. */
        public Future<? extends ApiMessage> handle(RequestContext context, ApiMessage request) {
            if (!Access.ALLOW_ALL.equals(context.access())) {
                Optional<RequestDeniedException> missing = requiredPermission.authorizationError(context, request);
                if (missing.isPresent()) {
                    return Future.failedFuture(missing.get());
                }
            }
            return AdminRequestTimeouts.applyTo(key)
                    ? new RequestScope(AdminRequestTimeouts.timeoutMs(request), context::isDisconnected)
                            .call(() -> handler.handle(context, request))
                    : handler.handle(context, request);
        }
    }

    /** Collects entries, one per key. Confined to broker startup. */
    public static final class Builder {
        private final Map<ApiKeys, Entry> entries = new EnumMap<>(ApiKeys.class);

        private Optional<RequestInterceptor> interceptor = Optional.empty();

        private Builder() {}

        /** Passes the requests of every API through an interceptor. A table without one has no extra step. */
        public void intercept(RequestInterceptor all) {
            Invariants.check(interceptor.isEmpty(), "the table already has an interceptor");
            interceptor = Optional.of(all);
        }

        /**
         * Registers a handler for versions {@code minVersion} to {@code maxVersion} inclusive, for brokers and super
         * users only.
         */
        public <Q extends ApiMessage, R extends ApiMessage> Builder add(
                ApiKeys key, int minVersion, int maxVersion, ApiHandler<Q, R> handler) {
            return add(key, minVersion, maxVersion, RequiredPermission.onCluster(Operation.CLUSTER_ACTION), handler);
        }

        /** Registers a handler for callers that have the required permissions. */
        public <Q extends ApiMessage, R extends ApiMessage> Builder add(
                ApiKeys key,
                int minVersion,
                int maxVersion,
                RequiredPermission<Q> requiredPermission,
                ApiHandler<Q, R> handler) {
            Invariants.check(!entries.containsKey(key), "%s is listed twice", key);
            Invariants.check(
                    minVersion <= maxVersion
                            && key.messageType.lowestSupportedVersion() <= minVersion
                            && key.messageType.highestSupportedVersion(true) >= maxVersion,
                    "%s does not support versions %d-%d",
                    key,
                    minVersion,
                    maxVersion);
            entries.put(
                    key, new Entry(key, minVersion, maxVersion, erasePermission(requiredPermission), erase(handler)));
            return this;
        }

        /**
         * Registers a handler that is open to all clients and describes this table, such as ApiVersions. It must not
         * read the table before its first request.
         */
        public <Q extends ApiMessage, R extends ApiMessage> Builder addDescribing(
                ApiKeys key, int minVersion, int maxVersion, Function<ApiTable, ApiHandler<Q, R>> handlerOf) {
            return add(
                    key,
                    minVersion,
                    maxVersion,
                    RequiredPermission.none(),
                    handlerOf.apply(new ApiTable(entries, AclAuthorizer.DISABLED, RequestObserver.NONE)));
        }

        /** Finishes the table; the builder must not be used afterwards. */
        public ApiTable build() {
            interceptor.ifPresent(all -> entries.replaceAll((key, entry) -> entry.interceptedBy(all)));
            return new ApiTable(entries, AclAuthorizer.DISABLED, RequestObserver.NONE);
        }

        @SuppressWarnings("unchecked")
        private static RequiredPermission<ApiMessage> erasePermission(
                RequiredPermission<? extends ApiMessage> requiredPermission) {
            return (RequiredPermission<ApiMessage>) requiredPermission;
        }

        // Safe as long as each key is registered with a handler of its own message types, because the decoder creates
        // exactly the request type of the key.
        @SuppressWarnings("unchecked")
        private static ApiHandler<ApiMessage, ? extends ApiMessage> erase(
                ApiHandler<? extends ApiMessage, ? extends ApiMessage> handler) {
            return (ApiHandler<ApiMessage, ? extends ApiMessage>) handler;
        }
    }
}
