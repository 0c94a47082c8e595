package io.millrace.kafka.net.security;

import io.millrace.common.Clock;
import io.millrace.kafka.api.RequestContext;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.Users;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;

/**
 * The transactional producers of one listener that were disconnected because their user's credential was replaced.
 * Thread-safe because its map is.
 *
 * <p>A new salt hides whether the password is still the same, so the producer must authenticate again. If that fails,
 * it needs the error in response to a request (see {@code TransactionalClientTracker}). Its next attempts are therefore
 * verified against the revoked credential. They yield connections that only look up leaders and reject everything else.
 *
 * <p>SCRAM must choose a salt before the client shows its password, so such an attempt fails for a new process that has the
 * new password. Only Kafka's Java client needs the error, and only it repeats an attempt unnoticed, so no other SCRAM client is recorded.
 */
final class ReconnectingProducers {
    private static final int MAX_PRODUCERS = 1_000;
    private static final long LIFETIME_NANOS = Duration.ofMinutes(10).toNanos();

    private final Clock clock;
    private final Map<Client, Producer> producers = new ConcurrentHashMap<>();

    /** What identifies a client before it has sent a user name. Clients choose their IDs, so only the hash is kept. */
    record Client(String host, int clientIdHash, String mechanism) {
        /** Returns empty for a client whose SCRAM exchange must use the current salt. */
        static Optional<Client> of(String host, RequestContext handshake, String mechanism) {
            // Before it has authenticated, the Java client can be recognized only by the correlation IDs that it
            // reserves.
            return ScramMechanism.forName(mechanism).isEmpty()
                            || SaslClientAuthenticator.isReserved(handshake.correlationId())
                    ? Optional.of(new Client(host, handshake.clientId().hashCode(), mechanism))
                    : Optional.empty();
        }
    }

    /**
     * A disconnected producer. Immutable.
     *
     * @param revoked the credential with which it had authenticated
     * @param mismatched the credentials with which it has failed to authenticate; empty until then
     */
    record Producer(String user, ScramCredential revoked, long sinceNanos, List<ScramCredential> mismatched) {}

    ReconnectingProducers(Clock clock) {
        this.clock = clock;
    }

    /** Records a producer that is being disconnected. Beyond the limit, it gets an ordinary authentication error. */
    void add(Client client, String user, ScramCredential revoked) {
        producers.values().removeIf(this::isExpired);
        if (producers.size() < MAX_PRODUCERS) {
            producers.put(client, new Producer(user, revoked, clock.nowNanos(), List.of()));
        }
    }

    /** Returns whether a client is expected to authenticate again as this user. */
    boolean contains(Client client, String user) {
        Producer producer = producers.get(client);
        return producer != null && producer.user().equals(user) && !isExpired(producer);
    }

    /** Records that the current credential does not match the client's password. */
    void markRevoked(Client client, Users current) {
        producers.computeIfPresent(
                client,
                (same, known) ->
                        new Producer(known.user(), known.revoked(), known.sinceNanos(), current.of(known.user())));
    }

    /** Returns the producer if its password is known not to match the current credentials of a user who still exists. */
    Optional<Producer> findRevoked(Client client, Users current) {
        return Optional.ofNullable(producers.get(client))
                .filter(producer -> !isExpired(producer)
                        && !producer.mismatched().isEmpty()
                        && producer.mismatched().equals(current.of(producer.user())));
    }

    void remove(Client client) {
        producers.remove(client);
    }

    private boolean isExpired(Producer producer) {
        return clock.nowNanos() - producer.sinceNanos() > LIFETIME_NANOS;
    }
}
