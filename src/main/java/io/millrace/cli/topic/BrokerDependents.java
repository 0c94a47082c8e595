package io.millrace.cli.topic;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.RecordAmount;
import io.millrace.http.ProblemCode;
import io.millrace.http.admin.RetentionEffects.DataLoss;
import io.millrace.http.admin.RetentionEffects.DataLosses;
import io.millrace.http.admin.TopicDeletionResource.TopicDeletion;
import io.millrace.http.admin.TopicUsage.TopicUse;
import io.millrace.http.dependents.TopicDependents.TopicDependentList;
import io.millrace.metadata.controller.SoftDeleteDecisions.Restorable;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of a plan that only the HTTP API reports. The change itself does not require that API. Confined to its command. */
final class BrokerDependents {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int DISCOVERY_TIMEOUT_MS = 2_000;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description =
                    "HTTP address of any broker, for the plan and for a purge. Default: that of the profile, or the broker's own if it needs no authentication.")
    private Optional<String> address = Optional.empty();

    /**
     * What the broker has reported. Its maps have no entry for a topic if the broker was not reached. Immutable.
     *
     * @param restorable by topic name, what remains after the deletion
     * @param dryRuns by topic name, the plan of the deletion, unless the HTTP user may not delete the topic
     */
    record Plan(List<String> lines, Map<String, Optional<Restorable>> restorable, Map<String, TopicDeletion> dryRuns) {
        Optional<String> planId(String topic) {
            return Optional.ofNullable(dryRuns.get(topic)).map(TopicDeletion::planId);
        }

        Optional<Long> endOffsetSum(String topic) {
            return Optional.ofNullable(dryRuns.get(topic))
                    .map(TopicDeletion::use)
                    .map(TopicUse::endOffsetSum);
        }

        Optional<RecordAmount> records(String topic) {
            return Optional.ofNullable(dryRuns.get(topic))
                    .map(TopicDeletion::use)
                    .flatMap(use -> Optional.ofNullable(use.records())
                            .map(records -> new RecordAmount(records, 0, use.recordsEstimated())));
        }
    }

    /** Returns a client of the HTTP API. */
    BrokerHttpClient http(ClientOptions client, Admin admin) throws InterruptedException, ExecutionException {
        return address.isPresent() || client.hasHttpAddress() ? client.http(address) : discover(admin);
    }

    Plan plan(ClientOptions client, Admin admin, Collection<TopicDescription> topics, boolean purge, boolean dryRun)
            throws InterruptedException {
        List<String> plan = new ArrayList<>();
        Map<String, Optional<Restorable>> restorable = new HashMap<>();
        Map<String, TopicDeletion> dryRuns = new HashMap<>();
        List<String> refusals = new ArrayList<>();
        try {
            BrokerHttpClient http = http(client, admin).withTimeout(TIMEOUT);
            for (TopicDescription topic : topics) {
                Optional<TopicDeletion> planned = dryRun(http, topic.name(), purge, plan, refusals);
                TopicDependentList found =
                        planned.isPresent() ? dependents(topic, planned.get()) : dependents(http, topic);
                plan.addAll(ActiveClients.plan(http, topic.name()));
                found.dependents().forEach(dependent -> plan.add(dependent.planLine()));
                restorable.put(topic.name(), Optional.ofNullable(found.restorable()));
                planned.ifPresent(deletion -> {
                    plan.addAll(deletion.warnings());
                    dryRuns.put(topic.name(), deletion);
                });
            }
        } catch (CommandFailure | ExecutionException unavailable) {
            topics.forEach(topic -> InternalTopicDefinition.of(topic.name())
                    .ifPresent(internal ->
                            plan.add(topic.name() + " holds " + internal.contents() + ". This state will be lost.")));
            plan.add("Groups, producers, schemas, tables and pending deliveries were not checked. "
                    + (address.isPresent() ? unavailable.getMessage() : "To list them, specify --http."));
        }
        if (dryRun && !refusals.isEmpty()) {
            throw CommandFailure.failed(String.join(" ", refusals));
        }
        return new Plan(plan, restorable, dryRuns);
    }

    /** The HTTP user may lack the permission to delete, which only the Kafka user needs. */
    private static Optional<TopicDeletion> dryRun(
            BrokerHttpClient http, String topic, boolean purge, List<String> plan, List<String> refusals)
            throws InterruptedException {
        BrokerHttpClient.Response response = http.send("DELETE", pathOf(topic) + "?dry_run=true&purge=" + purge, "");
        if (response.isOk()) {
            return Optional.of(http.read(response, TopicDeletion.class));
        }
        if (response.errorCode() == ProblemCode.POLICY_VIOLATION.code()) {
            plan.add(response.errorMessage());
            refusals.add(response.errorMessage());
        } else {
            plan.add("The open transactions of " + topic + " were not checked. " + response.errorMessage());
        }
        return Optional.empty();
    }

    /** Returns what the broker says about the records that a config change deletes. */
    List<String> losses(
            ClientOptions client, Admin admin, TopicDescription topic, Map<String, @Nullable String> configs)
            throws InterruptedException {
        try {
            BrokerHttpClient http = http(client, admin).withTimeout(TIMEOUT);
            dependents(http, topic);
            DataLosses found = http.patch(
                    pathOf(topic.name()) + "/configs?dry_run=true", Map.of("configs", configs), DataLosses.class);
            List<String> lines = new ArrayList<>();
            found.losses().stream()
                    .map(DataLoss::description)
                    .filter(Objects::nonNull)
                    .forEach(lines::add);
            if (!found.unresponsiveBrokers().isEmpty()) {
                lines.add("Brokers " + found.unresponsiveBrokers() + " did not count their records.");
            }
            return List.copyOf(lines);
        } catch (CommandFailure | ExecutionException unavailable) {
            return List.of("The records were not counted. "
                    + (address.isPresent() ? unavailable.getMessage() : "To count them, specify --http."));
        }
    }

    static String pathOf(String topic) {
        return "/admin/topics/" + BrokerHttpClient.urlEncode(topic);
    }

    private static TopicDependentList dependents(BrokerHttpClient http, TopicDescription topic)
            throws InterruptedException {
        TopicDependentList found = http.get(pathOf(topic.name()) + "/dependents", TopicDependentList.class);
        requireSame(topic, found.topicId());
        return found;
    }

    private static TopicDependentList dependents(TopicDescription topic, TopicDeletion planned) {
        requireSame(topic, planned.topicId());
        return new TopicDependentList(
                topic.topicId().toString(),
                Objects.requireNonNullElse(planned.dependents(), List.of()),
                planned.restorable());
    }

    private static void requireSame(TopicDescription topic, @Nullable String reportedId) {
        if (!topic.topicId().toString().equals(reportedId)) {
            throw CommandFailure.failed("The HTTP address belongs to another cluster.");
        }
    }

    /** The user has not chosen this address, so it gets no credentials. */
    private static BrokerHttpClient discover(Admin admin) throws InterruptedException, ExecutionException {
        Node broker = admin.describeCluster().nodes().get().iterator().next();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker.idString());
        Config config = admin.describeConfigs(
                        List.of(resource), new DescribeConfigsOptions().timeoutMs(DISCOVERY_TIMEOUT_MS))
                .all()
                .get()
                .values()
                .iterator()
                .next();
        int port = DependentTopics.value(config, "http.port")
                .map(Integer::parseInt)
                .orElse(-1);
        if (port <= 0
                || DependentTopics.value(config, "http.login")
                        .filter(Boolean::parseBoolean)
                        .isPresent()) {
            throw CommandFailure.failed("The broker has no known HTTP port without authentication. Specify --http.");
        }
        return BrokerHttpClient.anonymous(
                (broker.host().contains(":") ? "[" + broker.host() + "]" : broker.host()) + ":" + port);
    }
}
