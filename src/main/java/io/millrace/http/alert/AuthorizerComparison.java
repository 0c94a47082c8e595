package io.millrace.http.alert;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.security.access.AccessPolicy;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this broker's authorizer configs with those of the others. A difference does not prevent startup, because a
 * rolling restart must be able to change them. Thread-safe because it publishes an immutable result.
 */
public final class AuthorizerComparison implements AlertSource {
    private static final Logger log = LoggerFactory.getLogger(AuthorizerComparison.class);
    private static final BrokerCall<None, List<Configs>> REQUEST =
            BrokerCall.ofList("authorizer configs", None.class, Configs.class);

    private final Configs own;
    private volatile List<LocalAlert> alerts = List.of();

    /** The authorizer configs of one broker. */
    record Configs(int broker, boolean enabled, Set<String> superUsers, boolean allowIfNoAcl) {
        static Configs of(BrokerConfig config) {
            AccessPolicy policy = new AccessPolicy(Set.copyOf(config.superUsers()), config.allowEveryoneIfNoAcl());
            return new Configs(config.nodeId(), config.aclsEnabled(), policy.superUsers(), policy.allowIfNoAclFound());
        }

        /** Describes the most important difference, without the names of super users. */
        Optional<String> difference(Configs other) {
            if (enabled != other.enabled) {
                return Optional.of(
                        "authorizer.class.name: broker " + (enabled ? other.broker : broker) + " allows every request");
            }
            if (enabled && allowIfNoAcl != other.allowIfNoAcl) {
                return Optional.of("allow.everyone.if.no.acl.found");
            }
            return enabled && !superUsers.equals(other.superUsers) ? Optional.of("super.users") : Optional.empty();
        }
    }

    public AuthorizerComparison(BrokerConfig config) {
        this.own = Configs.of(config);
    }

    /** Starts comparing periodically. Brokers that do not respond are left out. */
    public void start(Vertx vertx, ScatterGather brokers, long intervalMs) {
        brokers.serveSync(REQUEST, none -> List.of(own));
        vertx.setPeriodic(
                intervalMs,
                tick -> brokers.query(REQUEST, BrokerCall.NONE).onSuccess(responses -> compare(responses.results())));
    }

    /** Raises the alert unless most brokers agree with this one, in which case the others raise it. */
    void compare(List<Configs> all) {
        List<LocalAlert> differences = all.stream()
                .flatMap(other -> own.difference(other).map(key -> alert(other, key)).stream())
                .toList();
        List<LocalAlert> now = 2 * differences.size() < all.size()
                ? List.of()
                : differences.stream().limit(1).toList();
        if (!now.equals(alerts)) {
            now.forEach(alert -> log.warn("{}", alert.message()));
        }
        alerts = now;
    }

    private LocalAlert alert(Configs other, String difference) {
        return LocalAlert.failure(
                "authorizer_mismatch",
                "Broker %s differs from broker %s in %s. Set the same authorizer configs on all brokers."
                        .formatted(own.broker(), other.broker(), difference));
    }

    @Override
    public List<LocalAlert> current() {
        return alerts;
    }
}
