package io.millrace.simulation;

import io.millrace.common.KeptLog;
import io.millrace.common.Outcome;
import io.millrace.log.directory.KeptLogs;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.simulation.cluster.Machine;
import io.millrace.simulation.cluster.SimulatedBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What an operator does to topics and partitions. */
final class TopicActions {
    /** An empty value deletes the config. */
    private static final List<String> CONFIGS = List.of(
            "min.insync.replicas=1",
            "min.insync.replicas=2",
            "min.insync.replicas=3",
            "min.insync.replicas=",
            "flush.before.ack=false",
            "flush.before.ack=",
            "cleanup.policy=compact",
            "cleanup.policy=compact,delete",
            "cleanup.policy=",
            "retention.ms=1000",
            "retention.bytes=1000",
            "delete.retention.ms=0",
            "unclean.leader.election.enable=true",
            "unclean.leader.election.enable=",
            "segment.ms=500",
            "index.interval.bytes=100",
            "flush.messages=1",
            "max.message.bytes=200",
            "message.timestamp.type=LogAppendTime",
            "acks.min=all");

    /** Tombstones and markers expire only after several compactions, which random configs rarely allow. */
    static final Map<String, String> EAGER_COMPACTION =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "0", "segment.ms", "300");

    private static final int RESTORE_ATTEMPTS = 3;

    private TopicActions() {}

    static void create(ActionContext context, String name) {
        Map<String, String> configs =
                new TreeMap<>(Map.of("internal.segment.bytes", context.oneOf(List.of("1024", "2048", "65536"))));
        if (context.random().nextInt(5) == 0) {
            configs.putAll(EAGER_COMPACTION);
        }
        for (int count = context.random().nextInt(4); count > 0; count--) {
            String[] config = context.oneOf(CONFIGS).split("=", -1);
            configs.put(config[0], config[1]);
        }
        configs.values().removeIf(String::isEmpty);
        int replicas = Math.min(context.cluster().machines().size(), context.oneOf(List.of(1, 2, 3, 3, 3, 3, 3, 4)));
        CreateTopic command = new CreateTopic(
                name,
                1 + context.random().nextInt(4) / 3,
                replicas,
                Map.of(),
                configs.entrySet().stream()
                        .map(config -> ConfigOperation.set(config.getKey(), config.getValue()))
                        .toList());
        context.submit(
                "create " + name + " with " + replicas + " replicas and " + configs,
                (controller, state) -> controller.createTopics(state, List.of(command), false));
    }

    static void recreate(ActionContext context) {
        String name = "t" + context.random().nextInt(context.scenario().topics());
        context.submit(
                "delete " + name,
                (controller, state) -> controller.deleteTopics(state, List.of(new TopicSelector.ByName(name))));
        context.after(context.random().nextInt(30), () -> create(context, name));
    }

    static void undelete(ActionContext context) {
        context.topic().ifPresent(topic -> {
            context.submit(
                    "delete " + topic.name() + " by mistake",
                    (controller, state) -> controller.deleteTopics(state, List.of(new TopicSelector.ById(topic.id()))));
            for (int attempt = 0; attempt < RESTORE_ATTEMPTS; attempt++) {
                context.after(context.durationMs(), () -> restore(context, topic));
            }
        });
    }

    /** A restore that might lose records is rejected, so every acknowledged record must come back. */
    private static void restore(ActionContext context, TopicRegistration topic) {
        Map<Integer, List<KeptLog>> reports = new TreeMap<>();
        for (SimulatedBroker broker : context.cluster().serving()) {
            KeptLogs kept = broker.logs.disposal().kept();
            reports.put(
                    broker.id(),
                    kept.all().stream()
                            .filter(entry -> entry.log().partition().topicId().equals(topic.id()))
                            .flatMap(entry -> kept.check(entry).stream())
                            .toList());
        }
        RestoreTopic command =
                new RestoreTopic(topic.name(), Optional.of(topic.id()), Optional.empty(), reports, false);
        context.submit("restore " + topic.name(), (controller, state) -> controller.restoreTopic(state, command));
    }

    static void changeConfig(ActionContext context) {
        String[] config = context.oneOf(CONFIGS).split("=", -1);
        context.topic()
                .ifPresent(
                        topic -> context.alterConfig(new AlterConfig.TopicTarget(topic.name()), config[0], config[1]));
    }

    static void reassign(ActionContext context) {
        List<Integer> target = Stream.generate(() -> context.machine().id)
                .limit(context.random().nextInt(2, 6))
                .distinct()
                .toList();
        context.withPartition((topic, partition) -> reassign(context, topic, partition, Optional.of(target)));
    }

    private static void reassign(
            ActionContext context,
            TopicRegistration topic,
            PartitionRegistration partition,
            Optional<List<Integer>> target) {
        AlterReassignment command = new AlterReassignment(topic.name(), partition.partition(), target, true);
        context.submit(
                "reassign " + topic.name() + "-" + partition.partition() + " from " + partition.replicas()
                        + target.map(nodes -> " to " + nodes).orElse(": cancel"),
                (controller, state) ->
                        context.checker().requestedByOperator(controller.reassign(state, List.of(command)), false));
    }

    static void addOrRemoveReplica(ActionContext context) {
        Integer node = context.machine().id;
        context.withPartition((topic, partition) -> {
            List<Integer> target = new ArrayList<>(partition.targetReplicas());
            if (!target.remove(/* element */ node)) {
                target.add(context.random().nextInt(target.size() + 1), node);
            }
            reassign(context, topic, partition, Optional.of(target));
        });
    }

    static void cancelReassignment(ActionContext context) {
        context.withPartition((topic, partition) -> reassign(context, topic, partition, Optional.empty()));
    }

    static void electPreferred(ActionContext context) {
        context.withPartition((topic, partition) -> context.submit(
                "elect the preferred leader of " + topic.name() + "-" + partition.partition(),
                (controller, state) -> controller.electLeaders(
                        state,
                        List.of(new ElectLeader(topic.name(), partition.partition(), ElectLeader.Kind.PREFERRED)))));
    }

    static void electUnclean(ActionContext context) {
        context.withPartition((topic, partition) -> electUnclean(context, topic, partition));
    }

    static void electUnclean(ActionContext context, TopicRegistration topic, PartitionRegistration partition) {
        ElectLeader command = new ElectLeader(topic.name(), partition.partition(), ElectLeader.Kind.UNCLEAN);
        context.submit(
                "force an election for " + topic.name() + "-" + partition.partition(),
                (controller, state) ->
                        context.checker().requestedByOperator(controller.electLeaders(state, List.of(command)), true));
    }

    static void deleteRecords(ActionContext context) {
        deleteRecords(context, context.machine());
    }

    static void deleteRecords(ActionContext context, Machine machine) {
        machine.serving()
                .ifPresent(broker -> context.anyOf(broker.partitions.all())
                        .filter(replica -> replica.snapshot().clientError().isEmpty())
                        .ifPresent(leader -> {
                            long offset = context.random()
                                    .nextLong(leader.snapshot().highWatermark().offset() + 1);
                            context.trace()
                                    .add("delete the records of " + leader.topicPartition() + " before offset "
                                            + offset);
                            context.checker().onDeleteRecords(leader, offset);
                            int leaderEpoch = leader.snapshot().leaderEpoch();
                            leader.deleteRecords(broker.process.contextOn("main"), offset, 1_000)
                                    .onSuccess(outcome -> {
                                        if (outcome instanceof Outcome.Done<?>) {
                                            context.checker().onRecordsDeleted(leader, leaderEpoch, offset);
                                        }
                                    })
                                    .onFailure(broker.process::reportBug);
                        }));
    }
}
