package io.millrace.api;

import io.millrace.common.Invariants;
import io.millrace.security.access.Access;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Every Kafka API this node answers: key, versions, handler. What is not listed here does not exist for a client, and
 * ApiVersions answers from this table. Immutable.
 */
public final class ApiTable {
    private final Map<ApiKeys, Entry> entries;
    private final AccessControl access;
    private final ApiWatch watch;

    private ApiTable(Map<ApiKeys, Entry> entries, AccessControl access, ApiWatch watch) {
        this.entries = entries;
        this.access = access;
        this.watch = watch;
    }

    /** This table for clients that may do what the rules of this control let them. */
    public ApiTable controlledBy(AccessControl control) {
        return new ApiTable(entries, control, watch);
    }

    /** This table with somebody who sees every request. */
    public ApiTable watched(ApiWatch watch) {
        return new ApiTable(entries, access, watch);
    }

    /** Who sees the requests. */
    public ApiWatch watch() {
        return watch;
    }

    /** Who may do what here. */
    public AccessControl access() {
        return access;
    }

    /** Starts an empty table. */
    public static Builder builder() {
        return new Builder();
    }

    /** The entry of a key; empty when this node does not answer it. */
    public Optional<Entry> find(ApiKeys key) {
        return Optional.ofNullable(entries.get(key)).filter(Entry::isOffered);
    }

    /** All entries, by ascending key. */
    public List<Entry> entries() {
        return entries.values().stream().filter(Entry::isOffered).toList();
    }

    /** One API: its versions and who answers it. Immutable. */
    public static final class Entry {
        private final ApiKeys key;
        private final short minVersion;
        private final short maxVersion;
        private final ApiHandler<ApiMessage, ? extends ApiMessage> handler;
        private final Need<ApiMessage> need;
        private final BooleanSupplier offered;

        private Entry(
                ApiKeys key,
                int minVersion,
                int maxVersion,
                Need<ApiMessage> need,
                ApiHandler<ApiMessage, ? extends ApiMessage> handler,
                BooleanSupplier offered) {
            this.offered = offered;
            this.need = need;
            this.key = key;
            this.minVersion = (short) minVersion;
            this.maxVersion = (short) maxVersion;
            this.handler = handler;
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

        /** Whether it exists for clients now: not before every node of the cluster knows what comes of it. */
        private boolean isOffered() {
            return offered.getAsBoolean();
        }

        /** Whether requests of this version are answered. */
        public boolean supports(short version) {
            return version >= minVersion && version <= maxVersion;
        }

        /** Hands a decoded request of this key to its handler, if the client may send it. */
        public Future<? extends ApiMessage> handle(RequestContext context, ApiMessage request) {
            if (context.access() != Access.EVERYTHING) {
                Optional<AccessRefused> missing = need.missing(context, request);
                if (missing.isPresent()) {
                    return Future.failedFuture(missing.get());
                }
            }
            return handler.handle(context, request);
        }
    }

    /** Collects entries; each key once. Confined to the start of the node. */
    public static final class Builder {
        private final Map<ApiKeys, Entry> entries = new EnumMap<>(ApiKeys.class);

        private Builder() {}

        /** Lists a handler for the versions {@code minVersion} to {@code maxVersion}, both inclusive; for nodes and super users only. */
        public <Q extends ApiMessage, R extends ApiMessage> Builder add(
                ApiKeys key, int minVersion, int maxVersion, ApiHandler<Q, R> handler) {
            return add(key, minVersion, maxVersion, Need.onCluster(Operation.CLUSTER_ACTION), handler);
        }

        /** The same for whoever has what its requests need. */
        public <Q extends ApiMessage, R extends ApiMessage> Builder add(
                ApiKeys key, int minVersion, int maxVersion, Need<Q> need, ApiHandler<Q, R> handler) {
            return put(key, minVersion, maxVersion, need, handler, () -> true);
        }

        /**
         * The same for an API that clients are not told of at all times.
         *
         * @param offered whether they are now; asked with each request
         */
        public <Q extends ApiMessage, R extends ApiMessage> Builder addWhile(
                BooleanSupplier offered,
                ApiKeys key,
                int minVersion,
                int maxVersion,
                Need<Q> need,
                ApiHandler<Q, R> handler) {
            return put(key, minVersion, maxVersion, need, handler, offered);
        }

        private Builder put(
                ApiKeys key,
                int minVersion,
                int maxVersion,
                Need<? extends ApiMessage> need,
                ApiHandler<? extends ApiMessage, ? extends ApiMessage> handler,
                BooleanSupplier offered) {
            Invariants.check(!entries.containsKey(key), "%s is listed twice", key);
            Invariants.check(
                    minVersion <= maxVersion
                            && key.messageType.lowestSupportedVersion() <= minVersion
                            && key.messageType.highestSupportedVersion(true) >= maxVersion,
                    "%s does not support versions %d-%d",
                    key,
                    minVersion,
                    maxVersion);
            entries.put(key, new Entry(key, minVersion, maxVersion, eraseNeed(need), erase(handler), offered));
            return this;
        }

        /**
         * Lists a handler that describes the table it is part of to everybody, such as ApiVersions. It must not read the table
         * before it is asked its first question.
         */
        public <Q extends ApiMessage, R extends ApiMessage> Builder addDescribing(
                ApiKeys key, int minVersion, int maxVersion, Function<ApiTable, ApiHandler<Q, R>> handlerOf) {
            return add(
                    key,
                    minVersion,
                    maxVersion,
                    Need.nothing(),
                    handlerOf.apply(new ApiTable(entries, AccessControl.OFF, ApiWatch.NONE)));
        }

        /** Finishes the table; the builder must not be used afterwards. */
        public ApiTable build() {
            return new ApiTable(entries, AccessControl.OFF, ApiWatch.NONE);
        }

        @SuppressWarnings("unchecked")
        private static Need<ApiMessage> eraseNeed(Need<? extends ApiMessage> need) {
            return (Need<ApiMessage>) need;
        }

        // Safe as long as each key is listed with a handler of its own message types: the decoder makes requests of
        // exactly the type that belongs to the key.
        @SuppressWarnings("unchecked")
        private static ApiHandler<ApiMessage, ? extends ApiMessage> erase(
                ApiHandler<? extends ApiMessage, ? extends ApiMessage> handler) {
            return (ApiHandler<ApiMessage, ? extends ApiMessage>) handler;
        }
    }
}
