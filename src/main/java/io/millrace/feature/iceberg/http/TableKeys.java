package io.millrace.feature.iceberg.http;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.feature.iceberg.http.FileKeys.CheckResult;
import io.millrace.feature.iceberg.http.FileKeys.FileKey;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Issues and verifies access keys for table files. A key belongs to one user and is valid only while that user may read
 * the topic. Thread-safe because it has no state of its own.
 */
public final class TableKeys {
    private static final long KEY_TTL_MS = 3_600_000;

    private final Supplier<Future<String>> secret;
    private final AclAuthorizer authorizer;
    private final Supplier<Optional<OperationError>> staleAclError;
    private final Clock clock;

    /**
     * @param secret a secret known only to the brokers
     * @param staleAclError the reason why this broker's credentials and ACLs may be stale; normally empty
     */
    public TableKeys(
            Supplier<Future<String>> secret,
            AclAuthorizer authorizer,
            Supplier<Optional<OperationError>> staleAclError,
            Clock clock) {
        this.secret = secret;
        this.authorizer = authorizer;
        this.staleAclError = staleAclError;
        this.clock = clock;
    }

    /**
     * Issues a key to a user who may currently read the table.
     *
     * @param seesSchemas whether the given permissions cover the table's schemas
     */
    Future<FileKey> issue(
            String topic, String table, Caller who, Function<CallerPermissions, Future<Boolean>> seesSchemas) {
        return holder(who, readPermission(topic), seesSchemas)
                .compose(holder -> secret.get()
                        .map(shared -> new FileKeys(shared)
                                .issue(new FileKeys.KeyScope(topic, table, holder), clock.nowMs() + KEY_TTL_MS)));
    }

    /**
     * Keeps only the one group that grants the permissions, if one does, because the key ID is sent with every request.
     */
    private Future<Caller> holder(
            Caller who, RoutePermission routePermission, Function<CallerPermissions, Future<Boolean>> seesSchemas) {
        Caller narrowed = Stream.concat(
                        Stream.of(Set.<String>of()), who.groups().stream().map(Set::of))
                .map(groups -> new Caller(who.principal(), who.host(), groups))
                .filter(one -> CallerPermissions.of(one, authorizer).has(routePermission))
                .findFirst()
                .orElse(who);
        return seesSchemas.apply(CallerPermissions.of(narrowed, authorizer)).map(isEnough -> isEnough ? narrowed : who);
    }

    private static RoutePermission readPermission(String topic) {
        return RoutePermission.onTopic(Operation.READ, topic);
    }

    /** Returns the permissions of the key's holder. Fails if the request has no currently valid key for the table. */
    Future<CallerPermissions> authenticate(HttpServerRequest request, String topic, String table) {
        return secret.get().map(shared -> {
            SignedRequest signed = SignedRequest.of(request)
                    .orElseThrow(() -> accessDenied(
                            "Requests for table files must be signed with the access key that the catalog returns when"
                                    + " the table is loaded."));
            String host = request.remoteAddress().hostAddress();
            CheckResult verdict = new FileKeys(shared).check(signed.keyId(), topic, table, host, clock.nowMs());
            Caller holder = verdict.holder().orElseThrow(() -> accessDenied(verdict.text()));
            if (!signed.isSignedWith(verdict.text())) {
                throw accessDenied(
                        "The signature does not match the access key. If the request passes through a proxy, the"
                                + " proxy must preserve the Host header.");
            }
            CallerPermissions callerPermissions = CallerPermissions.of(holder, authorizer);
            callerPermissions.require(readPermission(topic));
            Problems.throwIfPresent(staleAclError.get());
            return callerPermissions;
        });
    }

    private static RequestRejectedException accessDenied(String sentence) {
        return new RequestRejectedException(ProblemCode.NOT_ALLOWED, sentence);
    }
}
