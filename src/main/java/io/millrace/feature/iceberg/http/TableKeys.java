package io.millrace.feature.iceberg.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.feature.iceberg.coordinator.TableHead;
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
import io.millrace.security.login.Users;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Issues and verifies access keys for table files. A key belongs to one user and is valid only while that user may read
 * the topic. Thread-safe because it has no state of its own.
 */
public final class TableKeys {
    private static final long KEY_TTL_MS = 3_600_000;
    private static final int MAX_LISTED_GROUPS = 8;
    /**
     * Starts the entry among a key's groups that identifies the holder's password. No group name starts with a space.
     */
    private static final String PASSWORD_TAG = " password:";

    /** Starts the entry that names the topic, if the table's location has an earlier name. */
    private static final String TOPIC_TAG = " topic:";

    /** The current name of a key's topic, and the permissions of its holder. */
    record Access(String topic, CallerPermissions holder) {}

    private final Supplier<Future<String>> secret;
    private final Supplier<Users> users;
    private final AclAuthorizer authorizer;
    private final Supplier<Optional<OperationError>> staleAclError;
    private final Clock clock;

    /**
     * @param secret a secret known only to the brokers
     * @param staleAclError the reason why this broker's credentials and ACLs may be stale; normally empty
     */
    public TableKeys(
            Supplier<Future<String>> secret,
            Supplier<Users> users,
            AclAuthorizer authorizer,
            Supplier<Optional<OperationError>> staleAclError,
            Clock clock) {
        this.secret = secret;
        this.users = users;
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
            TableHead head, String table, Caller who, Function<CallerPermissions, Future<Boolean>> seesSchemas) {
        return holder(who, readPermission(head.name()), seesSchemas)
                .compose(holder -> secret.get()
                        .map(shared -> new FileKeys(shared)
                                .issue(
                                        new FileKeys.KeyScope(head.firstName(), table, withTags(holder, head, shared)),
                                        clock.nowMs() + KEY_TTL_MS)));
    }

    private Caller withTags(Caller holder, TableHead head, String shared) {
        Set<String> groups = new HashSet<>(holder.groups());
        passwordTags(holder, shared).findFirst().ifPresent(groups::add);
        groups.removeIf(group -> group.startsWith(TOPIC_TAG));
        if (!head.name().equals(head.firstName())) {
            groups.add(TOPIC_TAG + head.name());
        }
        return new Caller(holder.principal(), holder.host(), groups);
    }

    /** Returns the tag of each valid password, the current one first. */
    private Stream<String> passwordTags(Caller holder, String shared) {
        String user = holder.principal().substring(holder.principal().indexOf(':') + 1);
        return users.get().validPasswords(user, clock.nowMs()).stream()
                .map(credentials -> credentials.stream()
                        .map(credential -> HexFormat.of().formatHex(credential.storedKey()))
                        .collect(Collectors.joining()))
                .map(stored -> PASSWORD_TAG
                        + HexFormat.of().formatHex(FileKeys.hmac(shared.getBytes(UTF_8), stored), 0, Long.BYTES));
    }

    /** Returns the holder without the tags. Fails if the password tag is not that of a valid password. */
    private Caller checkPasswordTag(Caller holder, String shared) {
        Set<String> groups = new HashSet<>(holder.groups());
        passwordTags(holder, shared).forEach(groups::remove);
        groups.removeIf(group -> group.startsWith(TOPIC_TAG));
        if (groups.stream().anyMatch(group -> group.startsWith(PASSWORD_TAG))) {
            throw accessDenied(
                    "The user of this access key was deleted or has a new password. Reload the table to get a new key.");
        }
        return new Caller(holder.principal(), holder.host(), groups);
    }

    /**
     * Of many groups, names only the one that grants the permissions, if one does, because the key ID is sent with every
     * request. The others become unknown groups, so a later DENY for one of them still applies.
     */
    private Future<Caller> holder(
            Caller who, RoutePermission routePermission, Function<CallerPermissions, Future<Boolean>> seesSchemas) {
        if (who.groups().size() <= MAX_LISTED_GROUPS) {
            return Future.succeededFuture(who);
        }
        Caller narrowed = who.groups().stream()
                .map(group ->
                        new Caller(who.principal(), who.host(), Set.copyOf(List.of(group, Caller.UNKNOWN_GROUPS))))
                .filter(one -> CallerPermissions.of(one, authorizer).has(routePermission))
                .findFirst()
                .orElse(who);
        return seesSchemas.apply(CallerPermissions.of(narrowed, authorizer)).map(isEnough -> isEnough ? narrowed : who);
    }

    private static RoutePermission readPermission(String topic) {
        return RoutePermission.onTopic(Operation.READ, topic);
    }

    /** Fails if the request has no currently valid key for the table, whose location starts with {@code firstName}. */
    Future<Access> authenticate(HttpServerRequest request, String firstName, String table) {
        return secret.get().map(shared -> {
            SignedRequest signed = SignedRequest.of(request)
                    .orElseThrow(() -> accessDenied(
                            "Requests for table files must be signed with the access key that the catalog returns when"
                                    + " the table is loaded."));
            String host = request.remoteAddress().hostAddress();
            CheckResult verdict = new FileKeys(shared).check(signed.keyId(), firstName, table, host, clock.nowMs());
            Caller holder = verdict.holder().orElseThrow(() -> accessDenied(verdict.text()));
            if (!signed.isSignedWith(verdict.text())) {
                throw accessDenied(
                        "The signature does not match the access key. If the request passes through a proxy, the"
                                + " proxy must preserve the Host header.");
            }
            String topic = holder.groups().stream()
                    .filter(group -> group.startsWith(TOPIC_TAG))
                    .map(tag -> tag.substring(TOPIC_TAG.length()))
                    .findFirst()
                    .orElse(firstName);
            CallerPermissions callerPermissions = CallerPermissions.of(checkPasswordTag(holder, shared), authorizer);
            callerPermissions.require(readPermission(topic));
            Problems.throwIfPresent(staleAclError.get());
            return new Access(topic, callerPermissions);
        });
    }

    private static RequestRejectedException accessDenied(String sentence) {
        return new RequestRejectedException(ProblemCode.NOT_ALLOWED, sentence);
    }
}
