package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientErrors;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.broker.BrokenLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * What the brokers report about each other. Both parts are empty for a user who may not describe broker configs. Immutable.
 *
 * @param demotion which broker is demoted, and why
 */
record DescribedHealth(Optional<String> demotion, List<BrokenLink> brokenLinks) {
    static final DescribedHealth NOTHING = new DescribedHealth(Optional.empty(), List.of());

    /**
     * Asks each of the brokers, because each knows only its own links.
     *
     * @param isRunning tests whether this command can reach a broker, because a link to one that is down is not broken
     */
    static DescribedHealth read(
            Admin admin, Set<Integer> brokers, IntPredicate isRunning, int timeoutMs, List<String> failures)
            throws InterruptedException {
        List<ConfigResource> asked = brokers.stream()
                .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString()))
                .toList();
        Optional<String> demotion = Optional.empty();
        List<BrokenLink> links = new ArrayList<>();
        DescribeConfigsOptions options = new DescribeConfigsOptions().timeoutMs(timeoutMs);
        for (var response : admin.describeConfigs(asked, options).values().entrySet()) {
            int broker = Integer.parseInt(response.getKey().name());
            try {
                Config configs = response.getValue().get();
                demotion = demotion.or(() -> valueOf(configs, Demotion.CONFIG_KEY));
                valueOf(configs, BrokenLink.CONFIG_KEY)
                        .ifPresent(value -> links.addAll(BrokenLink.parse(broker, value)));
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof AuthorizationException)) {
                    failures.add("Failed to check broker " + broker + " for a demotion and broken links. "
                            + ClientErrors.explain(failed).message());
                }
            }
        }
        Set<Integer> running = links.stream()
                .map(BrokenLink::to)
                .distinct()
                .filter(isRunning::test)
                .collect(Collectors.toSet());
        return new DescribedHealth(
                demotion,
                links.stream()
                        .filter(link -> running.contains(link.to()))
                        .sorted(Comparator.comparingInt(BrokenLink::from))
                        .toList());
    }

    private static Optional<String> valueOf(Config configs, String key) {
        return Optional.ofNullable(configs.get(key)).map(ConfigEntry::value);
    }
}
