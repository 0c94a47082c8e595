package io.millrace.http.user;

import io.millrace.common.Clock;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.user.PasswordJson.PasswordClient;
import io.millrace.metadata.ClusterView;
import io.millrace.security.login.PasswordLogin;
import io.millrace.security.login.RecentLogins;
import io.millrace.security.login.ScramCredential;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports which clients of this broker use a user's passwords. Thread-safe because its sources are. */
public final class LocalPasswordClients {
    static final BrokerCall<Query, List<Report>> CALL =
            BrokerCall.ofList("password-clients", Query.class, Report.class);

    private static final int MAX_CLIENTS = 1_000;
    private static final long POLL_MS = 10;
    private static final int MAX_POLLS = 200;

    /** Clients with the old password are first, so that a limit leaves out others. */
    private static final Comparator<PasswordClient> ORDER = Comparator.comparing(PasswordClient::usesOldPassword)
            .reversed()
            .thenComparing(PasswordClient::clientId)
            .thenComparing(PasswordClient::host)
            .thenComparing(PasswordClient::mechanism);

    /** @param version the metadata version that the broker must have applied before it responds */
    record Query(String user, long version) {}

    record Report(List<PasswordClient> clients, boolean truncated) {}

    private final Vertx vertx;
    private final ClusterView cluster;
    private final Supplier<Stream<PasswordLogin>> connections;
    private final RecentLogins requests;
    private final Clock clock;

    /**
     * Creates the reporter.
     *
     * @param connections supplies one login for each Kafka connection
     */
    public LocalPasswordClients(
            Vertx vertx,
            ClusterView cluster,
            Supplier<Stream<PasswordLogin>> connections,
            RecentLogins requests,
            Clock clock) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.connections = connections;
        this.requests = requests;
        this.clock = clock;
    }

    Future<List<Report>> report(Query query) {
        return awaitVersion(query.version(), MAX_POLLS).map(applied -> List.of(report(query.user())));
    }

    private Future<Void> awaitVersion(long version, int polls) {
        if (cluster.image().version() >= version) {
            return Future.succeededFuture();
        }
        return polls == 0
                ? Future.failedFuture(
                        new RequestRejectedException(ProblemCode.NOT_READY, "This broker's metadata is behind."))
                : vertx.timer(POLL_MS).compose(waited -> awaitVersion(version, polls - 1));
    }

    private Report report(String user) {
        List<List<ScramCredential>> valid = cluster.image().security().users().validPasswords(user, clock.nowMs());
        List<PasswordClient> clients = merge(Stream.concat(
                connections
                        .get()
                        .filter(login -> login.user().equals(user))
                        .flatMap(login -> client(login, valid, 1, 0)),
                requests.of(user).stream().flatMap(entry -> client(entry.login(), valid, 0, entry.idleMs()))));
        return new Report(
                clients.stream().limit(MAX_CLIENTS).toList(), clients.size() > MAX_CLIENTS || requests.isTruncated());
    }

    /** Returns nothing for a client whose password is no longer valid. */
    private static Stream<PasswordClient> client(
            PasswordLogin login, List<List<ScramCredential>> valid, int connections, long idleMs) {
        return valid.stream()
                .filter(password -> password.contains(login.credential()))
                .limit(1)
                .map(password -> new PasswordClient(
                        login.clientId(),
                        login.host(),
                        login.mechanism(),
                        !password.equals(valid.get(0)),
                        connections,
                        idleMs));
    }

    /** Combines the entries of each client, and sorts them. */
    static List<PasswordClient> merge(Stream<PasswordClient> clients) {
        Map<PasswordClient, PasswordClient> merged = new TreeMap<>(ORDER);
        clients.forEach(client -> merged.merge(
                client,
                client,
                (one, other) -> new PasswordClient(
                        one.clientId(),
                        one.host(),
                        one.mechanism(),
                        one.usesOldPassword(),
                        one.connections() + other.connections(),
                        Math.min(one.idleMs(), other.idleMs()))));
        return List.copyOf(merged.values());
    }
}
