package io.millrace.metadata.controller.placement;

import io.millrace.common.KeptLog;
import io.millrace.common.TopicId;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.ResourcePattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What restoring a deleted topic brings back. Each partition continues in a new leader epoch, and its ISR consists of the replicas that
 * were eligible at the deletion and have just confirmed an intact log. Immutable.
 *
 * @param publicId the ID that clients will see
 * @param views the names of the views that come back
 * @param offsets the offsets of the partitions that have a local log or remote segments
 * @param missing a sentence for each partition that may lack records
 * @param warnings what else the operator must know
 * @param withOpenTransactions the leaders' logs in which a transaction was open at the deletion
 */
public record TopicRestorePlan(
        TopicRegistration topic,
        TopicId publicId,
        List<String> views,
        List<Offsets> offsets,
        List<String> missing,
        List<String> warnings,
        List<KeptLog> withOpenTransactions) {
    /** The offset range of a partition. Immutable. */
    public record Offsets(int partition, long startOffset, long endOffset) {}

    private record Replica(int nodeId, KeptLog log) {}

    /**
     * Plans a restore.
     *
     * @param reports the kept logs of the topic on each broker that has responded
     * @param place assigns a partition of which no broker has a log
     */
    public static TopicRestorePlan of(
            ClusterImage image,
            SoftDeletedTopic deleted,
            String name,
            Map<Integer, List<KeptLog>> reports,
            UnaryOperator<PartitionRegistration> place) {
        TopicRegistration topic = deleted.topic();
        Map<Integer, List<Replica>> found = new HashMap<>();
        reports.forEach((node, logs) ->
                logs.forEach(log -> found.computeIfAbsent(log.partition().partition(), first -> new ArrayList<>())
                        .add(new Replica(node, log))));
        List<PartitionRegistration> partitions = new ArrayList<>();
        List<Offsets> offsets = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<KeptLog> withOpenTransactions = new ArrayList<>();
        for (PartitionRegistration before : topic.partitions()) {
            List<Replica> replicas = found.getOrDefault(before.partition(), List.of()).stream()
                    .filter(replica -> deleted.logsKept()
                            && before.replicas().contains(replica.nodeId())
                            && image.brokers().containsKey(replica.nodeId()))
                    .toList();
            List<Replica> complete = complete(before, replicas);
            Optional<Replica> leader =
                    (complete.isEmpty() ? replicas : complete).stream().max(preference(before, !complete.isEmpty()));
            PartitionRegistration restored =
                    leader.isPresent() ? continued(image, name, before, leader.get(), complete) : place.apply(before);
            if (deleted.logsKept() && complete.isEmpty()) {
                restored = restored.withIsr(List.of(restored.leader())).withLossAccepted();
                missing.add(name + "-" + before.partition() + ": " + describeLoss(before, reports.keySet(), leader));
            }
            partitions.add(restored);
            offsets(
                            before.partition(),
                            leader.map(Replica::log),
                            image.remoteLogRange(topic.id(), before.partition()).filter(range -> !range.isEmpty()))
                    .ifPresent(offsets::add);
            leader.map(Replica::log)
                    .filter(log -> log.openTransactionOffset() >= 0)
                    .ifPresent(withOpenTransactions::add);
        }
        if (!deleted.logsKept()) {
            warnings.add(
                    "Only the records in remote storage are restored, because the brokers have not kept their local logs.");
        }
        describeCopiedDenials(image, topic.name(), name).ifPresent(warnings::add);
        return new TopicRestorePlan(
                new TopicRegistration(topic.id(), name, topic.overrides(), partitions),
                publicId(image, deleted, name),
                List.of(),
                offsets,
                missing,
                warnings,
                withOpenTransactions);
    }

    /** Another name gets another ID. It is derived from the deletion, so that a dry run shows the ID that the restore assigns. */
    private static TopicId publicId(ClusterImage image, SoftDeletedTopic deleted, String name) {
        TopicId before = image.publicId(deleted.topic().id());
        if (name.equals(deleted.topic().name())) {
            return before;
        }
        UUID hash = UUID.nameUUIDFromBytes(
                (before + " " + deleted.deletedVersion() + " " + name).getBytes(StandardCharsets.UTF_8));
        return TopicId.random(new SplittableRandom(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()));
    }

    /** ACLs are bound to names, so without these changes a user who is denied the records could read them under a new name. */
    public List<MetadataChange> copyDenials(ClusterImage image, String oldName) {
        AclSet acls = image.security().acls();
        Map<ResourcePattern, List<AclEntry>> after = new LinkedHashMap<>();
        for (AclEntry copy : acls.denialsToCopy(oldName, topic.name())) {
            after.computeIfAbsent(copy.pattern(), pattern -> new ArrayList<>(acls.of(pattern)))
                    .add(copy);
        }
        List<MetadataChange> changes = new ArrayList<>();
        after.forEach((pattern, rules) -> changes.add(new MetadataChange.AclsChanged(pattern, List.copyOf(rules))));
        return changes;
    }

    private static Optional<String> describeCopiedDenials(ClusterImage image, String name, String newName) {
        List<AclEntry> copies = image.security().acls().denialsToCopy(name, newName);
        return copies.stream()
                .findFirst()
                .map(first -> "The restore copies " + Amounts.count(copies.size(), "DENY ACL") + " from " + name
                        + " to " + newName + (copies.size() > 1 ? ", such as: " : ": ") + first + ".");
    }

    private static List<Replica> complete(PartitionRegistration before, List<Replica> replicas) {
        long committed = replicas.stream()
                .mapToLong(replica -> replica.log().highWatermark())
                .max()
                .orElse(0);
        return replicas.stream()
                .filter(replica -> before.isEligible(replica.nodeId())
                        && replica.log().intact()
                        && replica.log().endOffset() >= committed)
                .sorted(Comparator.comparingInt(replica -> before.replicas().indexOf(replica.nodeId())))
                .toList();
    }

    /** The last leader has the latest high watermark. Among incomplete logs, the most recent one loses least. */
    private static Comparator<Replica> preference(PartitionRegistration before, boolean complete) {
        return Comparator.<Replica, Boolean>comparing(replica -> complete && replica.nodeId() == before.leader())
                .thenComparingInt(replica -> replica.log().lastEpoch())
                .thenComparingLong(replica -> replica.log().endOffset())
                .thenComparingInt(replica -> -before.replicas().indexOf(replica.nodeId()));
    }

    /** A broker that is down keeps its replica, and catches up when it returns. One that was removed is replaced. A reassignment continues. */
    private static PartitionRegistration continued(
            ClusterImage image, String name, PartitionRegistration before, Replica leader, List<Replica> complete) {
        List<Integer> remaining =
                before.replicas().stream().filter(image.brokers()::containsKey).toList();
        boolean reassigns = remaining.equals(before.replicas());
        List<Integer> replicas = reassigns ? remaining : new ReplicaPlacement(image).refill(name, before, remaining);
        return new PartitionRegistration(
                before.partition(),
                leader.nodeId(),
                before.leaderEpoch() + 1,
                before.nextPartitionEpoch(),
                replicas,
                complete.isEmpty() ? List.of(leader.nodeId()) : inSync(leader, complete),
                reassigns ? before.adding() : List.of(),
                reassigns ? before.removing() : List.of(),
                new ElectionState(List.of(), before.uncleanEpoch(), List.of(), List.of()));
    }

    /** A replica that lacks a transaction marker of the leader would abort that transaction if it became the leader. */
    private static List<Integer> inSync(Replica leader, List<Replica> complete) {
        return complete.stream()
                .filter(replica -> replica.log().openTransactionOffset() < 0
                        || replica.log().endOffset() >= leader.log().endOffset())
                .map(Replica::nodeId)
                .toList();
    }

    private static String describeLoss(PartitionRegistration before, Set<Integer> responded, Optional<Replica> best) {
        List<Integer> down = before.eligibleReplicas().stream()
                .filter(node -> !responded.contains(node))
                .toList();
        if (!down.isEmpty()) {
            return "its complete log is on brokers " + down + ", which did not respond. Start one of them and retry";
        }
        return best.map(replica ->
                        "broker " + replica.nodeId() + " has a log, but cannot confirm that it has all records")
                .orElse("no broker has its log, so it starts empty. If a log directory of brokers " + before.replicas()
                        + " is missing, mount it and restart that broker before you restore");
    }

    private static Optional<Offsets> offsets(int partition, Optional<KeptLog> local, Optional<RemoteLogRange> remote) {
        if (remote.isEmpty()) {
            return local.map(log -> new Offsets(partition, log.startOffset(), log.endOffset()));
        }
        return Optional.of(new Offsets(
                partition,
                remote.get().startOffset(),
                Math.max(remote.get().endOffset(), local.map(KeptLog::endOffset).orElse(0L))));
    }

    public TopicRestorePlan withViews(List<String> restored, List<String> more) {
        return new TopicRestorePlan(
                topic,
                publicId,
                restored,
                offsets,
                missing,
                Stream.concat(warnings.stream(), more.stream()).toList(),
                withOpenTransactions);
    }

    /** Returns the end offset of every partition. */
    public List<Long> endOffsets() {
        List<Long> ends = new ArrayList<>(Collections.nCopies(topic.partitions().size(), 0L));
        offsets.forEach(range -> ends.set(range.partition(), range.endOffset()));
        return ends;
    }
}
