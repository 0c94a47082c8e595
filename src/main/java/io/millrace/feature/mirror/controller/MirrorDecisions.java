package io.millrace.feature.mirror.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.MetadataChange.MirrorTopicChanged;
import io.millrace.metadata.MetadataChange.MirrorUnlinked;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.placement.PartitionAdmission;
import io.millrace.metadata.controller.placement.PlacementPlanner;
import io.millrace.metadata.controller.placement.ReplicaLoad;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.topic.TopicNames;
import io.millrace.security.access.AclEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates changes to mirror links and mirror topics. Immutable. */
public final class MirrorDecisions {
    /**
     * The leader epoch increase on promotion. If the source stays alive, its later epochs remain lower, so records from
     * the two clusters cannot be confused.
     */
    public static final int PROMOTION_EPOCH_GAP = MirrorTopic.EPOCH_GAP;

    /** Limits the length so that the name fits into messages about the link. */
    private static final Pattern LINK_NAME = Pattern.compile("[a-zA-Z0-9._-]{1,100}");

    private static final int PRODUCER_ID_SPACES = 1 << 22;

    private final MirrorConfigSync configSync;
    private final HeapAccount partitionHeap;
    private final BrokerConfig startup;

    /** Uses the default heap limits. */
    public MirrorDecisions(BrokerConfig startup) {
        this(startup, HeapBudget.ofThisJvm());
    }

    public MirrorDecisions(BrokerConfig startup, HeapBudget heap) {
        this.partitionHeap = heap.account(HeapUse.PARTITIONS);
        this.startup = startup;
        this.configSync = new MirrorConfigSync(startup);
    }

    public MirrorConfigSync configSync() {
        return configSync;
    }

    /** Creates a link, or changes its source and filters. */
    public Decision<Outcome<MirrorLink>> link(ClusterState state, MirrorLink wanted, RandomGenerator random) {
        MirrorLink before = state.image().mirrors().links().get(wanted.name());
        return store(
                state,
                new MirrorLink(
                        wanted.name(),
                        wanted.source(),
                        wanted.topics(),
                        wanted.groups(),
                        before == null ? producerIds(state, random) : before.firstProducerId(),
                        before == null ? wanted.options() : before.options().mergedWith(wanted.options())));
    }

    /** Changes an existing link. Its topic filter cannot drop a topic that is being mirrored. */
    public static Decision<Outcome<MirrorLink>> update(
            ClusterState state, String name, UnaryOperator<MirrorLink> change) {
        MirrorLink before = state.image().mirrors().links().get(name);
        if (before == null) {
            return reject(Reason.INVALID_REQUEST, "Link '" + name + "' does not exist.");
        }
        MirrorLink after = change.apply(before);
        Optional<String> dropped = mirroringTopics(state.image(), name).stream()
                .map(TopicRegistration::name)
                .filter(topic ->
                        before.topics().matches(topic) && !after.topics().matches(topic))
                .findFirst();
        return dropped.isPresent()
                ? reject(
                        Reason.POLICY_VIOLATION,
                        "The new topic filter excludes %s, which the link '%s' is mirroring. Promote or delete that topic first."
                                .formatted(dropped.get(), name))
                : store(state, after);
    }

    private static Decision<Outcome<MirrorLink>> store(ClusterState state, MirrorLink wanted) {
        if (!LINK_NAME.matcher(wanted.name()).matches()) {
            return reject(
                    Reason.INVALID_REQUEST,
                    "Link name '" + wanted.name()
                            + "' is invalid: it must consist of 1 to 100 letters, digits, '.', '_' and '-'.");
        }
        Optional<String> complaint = wanted.topics()
                .validationError()
                .or(() -> wanted.groups().validationError())
                .or(() -> ownAddress(state, wanted));
        if (complaint.isPresent()) {
            return reject(Reason.INVALID_REQUEST, complaint.get());
        }
        MirrorLink before = state.image().mirrors().links().get(wanted.name());
        return new Decision<>(
                wanted.equals(before) ? List.of() : List.of(new MirrorLinked(wanted)), Outcome.done(wanted));
    }

    /** Creates the ACLs that are new at the source since the last sync, and deletes the ones that were revoked there. */
    public static Decision<Boolean> syncAcls(ClusterState state, String name, Set<AclEntry> sourceAcls) {
        MirrorLink link = state.image().mirrors().links().get(name);
        if (link == null
                || !link.options().syncsAcls()
                || link.options().sourceAcls().equals(sourceAcls)) {
            return new Decision<>(List.of(), false);
        }
        Set<AclEntry> before = link.options().sourceAcls();
        List<MetadataChange> changes = new ArrayList<>(
                AclDecisions.remove(state, List.of(acl -> before.contains(acl) && !sourceAcls.contains(acl)))
                        .changes());
        List<AclEntry> created =
                sourceAcls.stream().filter(acl -> !before.contains(acl)).toList();
        changes.addAll(AclDecisions.add(state.apply(changes), created).changes());
        changes.add(new MirrorLinked(link.with(link.options().withAcls(sourceAcls))));
        return new Decision<>(changes, true);
    }

    /** Detects a link to this cluster itself, whose topics would mirror themselves and never be writable. */
    private static Optional<String> ownAddress(ClusterState state, MirrorLink wanted) {
        List<String> source = Arrays.stream(wanted.address().split(",", -1))
                .map(String::strip)
                .toList();
        return state.image().brokers().values().stream()
                .flatMap(broker -> broker.endpoints().stream())
                .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                .filter(source::contains)
                .findFirst()
                .map(own -> own
                        + " is a broker of this cluster, and a cluster cannot mirror itself. Specify the address of the"
                        + " source cluster.");
    }

    /** Chooses a producer ID range such that local producers never get an ID that appears in mirrored records. */
    private static long producerIds(ClusterState state, RandomGenerator random) {
        long space = state.nextProducerId() / MirrorLink.PRODUCER_ID_RANGE_SIZE;
        long chosen = space > 0 ? space : 1 + random.nextInt(PRODUCER_ID_SPACES - 1);
        return chosen * MirrorLink.PRODUCER_ID_RANGE_SIZE;
    }

    /** Deletes a link that no longer mirrors any topic. */
    public Decision<Outcome<MirrorLink>> unlink(ClusterState state, String name) {
        MirrorLink link = state.image().mirrors().links().get(name);
        if (link == null) {
            return reject(Reason.INVALID_REQUEST, "Link '" + name + "' does not exist.");
        }
        List<String> following = mirroringTopics(state.image(), name).stream()
                .map(TopicRegistration::name)
                .sorted()
                .toList();
        return following.isEmpty()
                ? new Decision<>(List.of(new MirrorUnlinked(name)), Outcome.done(link))
                : reject(
                        Reason.POLICY_VIOLATION,
                        ("Link '%s' still has mirror topics (%s, including %s). Promote them with 'millrace mirror"
                                        + " promote' or delete them first.")
                                .formatted(name, following.size(), following.get(0)));
    }

    /** Returns the topics that currently replicate through the link. */
    public static List<TopicRegistration> mirroringTopics(ClusterImage image, String link) {
        return image.mirrors().topics().entrySet().stream()
                .filter(entry ->
                        entry.getValue().mirroring() && entry.getValue().link().equals(link))
                .flatMap(entry -> image.topic(entry.getKey()).stream())
                .toList();
    }

    // ---- topics

    /**
     * Creates mirror topics, and syncs the partition count and configs of existing ones with the source. The reply has
     * one outcome per topic, in order.
     *
     * @param existing whether an existing local topic with the same topic ID may become a mirror
     */
    public Decision<List<Outcome<String>>> mirror(
            ClusterState state, String link, List<SourceTopic> topics, boolean existing) {
        ClusterState current = state;
        List<MetadataChange> changes = new ArrayList<>();
        List<Outcome<String>> reply = new ArrayList<>();
        PartitionAdmission admission =
                new PartitionAdmission(partitionHeap, startup.nodeId(), state.image(), new ReplicaLoad());
        for (SourceTopic topic : topics) {
            Outcome<List<MetadataChange>> decided =
                    admission.admit(current.image(), mirror(current, link, topic, existing), made -> made);
            reply.add(decided.map(made -> topic.name()));
            if (decided instanceof Outcome.Done<List<MetadataChange>> done
                    && !done.value().isEmpty()) {
                changes.addAll(done.value());
                current = current.apply(done.value());
            }
        }
        return new Decision<>(changes, reply);
    }

    /** Returns why a topic is intentionally not mirrored: it was promoted, or deleted locally. */
    public static Optional<String> skipReason(ClusterImage image, String link, SourceTopic topic) {
        if (image.topic(topic.id()).isPresent()) {
            return image.mirrors().sourceOf(topic.id()).isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "it is already a writable topic in this cluster. After a failover to the source, use 'millrace mirror"
                                    + " reverse'. To migrate again after a rollback, delete the topic and its link here first.");
        }
        return Optional.ofNullable(image.mirrors().topics().get(topic.id()))
                .filter(known -> known.link().equals(link))
                .map(
                        known ->
                                "it was deleted in this cluster, and the same link does not recreate it. Use a new link to mirror it again.");
    }

    private Outcome<List<MetadataChange>> mirror(ClusterState state, String link, SourceTopic topic, boolean existing) {
        ClusterImage image = state.image();
        MirrorLink linked = image.mirrors().links().get(link);
        if (linked == null) {
            return Outcome.refused(Reason.INVALID_REQUEST, "Link '" + link + "' no longer exists.");
        }
        Optional<String> scheduleError = MirroredSchedules.mirrorError(image, linked, topic);
        if (scheduleError.isPresent()) {
            return Outcome.refused(Reason.POLICY_VIOLATION, scheduleError.get());
        }
        if (!topic.configs().getOrDefault(ViewRegistration.OF, "").isBlank()) {
            return Outcome.refused(
                    Reason.POLICY_VIOLATION,
                    ("%s is a view in the source cluster, and views are not mirrored. Exclude it from the link, and create it in this cluster"
                                    + " as a view of the mirror of %s. The link then mirrors its committed offsets.")
                            .formatted(topic.name(), topic.configs().get(ViewRegistration.OF)));
        }
        MirrorTopic known = image.mirrors().topics().get(topic.id());
        TopicRegistration here = image.topic(topic.name()).orElse(null);
        if (here != null && !here.id().equals(topic.id())) {
            return Outcome.refused(Reason.TOPIC_ALREADY_EXISTS, nameConflictMessage(image, link, here));
        }
        if (known != null && known.mirroring() && here != null) {
            return known.link().equals(link)
                    ? syncWithSource(state, known, here, topic)
                    : Outcome.refused(
                            Reason.TOPIC_ALREADY_EXISTS,
                            topic.name() + " is already mirrored by link '" + known.link() + "'.");
        }
        if (here != null) {
            return existing
                    ? convertToMirror(state, link, here, topic)
                    : Outcome.done(List.of()); // Promoted, so no longer a mirror.
        }
        return known != null && known.link().equals(link) && !existing
                ? Outcome.done(List.of()) // Deleted locally: not recreated automatically.
                : create(state, link, topic);
    }

    private static String nameConflictMessage(ClusterImage image, String link, TopicRegistration here) {
        return image.mirrors()
                .sourceOf(here.id())
                .filter(source -> source.name().equals(link))
                .map(source -> here.name()
                        + " was deleted and recreated in the source cluster, and the mirror topic holds the records of"
                        + " the old topic. Delete the mirror topic to mirror the new one, or promote it to keep its"
                        + " records.")
                .orElseGet(() -> here.name()
                        + " already exists in this cluster and is not the same topic as in the source cluster. Delete"
                        + " one of the two, or exclude the topic from the link.");
    }

    private Outcome<List<MetadataChange>> create(ClusterState state, String link, SourceTopic topic) {
        ClusterImage image = state.image();
        Optional<String> badName = TopicNames.validationError(topic.name());
        if (badName.isPresent()) {
            return Outcome.refused(Reason.INVALID_TOPIC, badName.get());
        }
        Optional<TopicRegistration> owner = renamedOwner(image, topic.id());
        if (owner.isPresent()) {
            return Outcome.refused(
                    Reason.TOPIC_ALREADY_EXISTS,
                    ("%s cannot be mirrored, because its topic ID belongs to %s in this cluster, and one of the two was restored under"
                                    + " another name. Exclude it from the link, or purge %2$s here.")
                            .formatted(topic.name(), owner.get().name()));
        }
        if (image.deletions().keepsLogs(topic.id())) {
            // The mirror needs the ID of the deleted topic. A later sync creates it, once the old logs are erased.
            return Outcome.done(SoftDeleteDecisions.eraseLogs(state, topic.id()));
        }
        Optional<String> unfinished = state.unfinishedDeletion(topic.id(), topic.name());
        if (unfinished.isPresent()) {
            return Outcome.refused(Reason.INVALID_REQUEST, unfinished.get());
        }
        int nodes = PlacementPlanner.of(image).eligible().size();
        int replicas = Math.max(
                1, Math.min(Math.max(topic.replicationFactor(), DefaultReplication.of(startup, image)), nodes));
        SourceTopic assumed = topic.keepingAllIfUnknown();
        return new ReplicaPlacement(image)
                .place(topic.name(), 0, topic.partitions(), replicas)
                .map(partitions -> List.of(
                        new TopicCreated(new TopicRegistration(
                                topic.id(), topic.name(), configSync.initialConfigs(image, assumed), partitions)),
                        new MirrorTopicChanged(topic.id(), mirrorOf(link, assumed))));
    }

    /** Returns the existing or restorable topic whose logs or public ID a new mirror with this ID would take over. */
    private static Optional<TopicRegistration> renamedOwner(ClusterImage image, TopicId id) {
        TopicId swapped = image.storageId(id);
        return Stream.of(id, swapped)
                .flatMap(stored -> image
                        .topic(stored)
                        .or(() -> swapped.equals(id)
                                ? Optional.empty()
                                : image.deletions().findRestorable(stored))
                        .stream())
                .findFirst();
    }

    private static MirrorTopic mirrorOf(String link, SourceTopic topic) {
        return new MirrorTopic(link, true).withSourceConfigs(MirrorConfigSync.baseline(topic));
    }

    /** Turns a local topic into a mirror of the source, starting with its next leader epoch. */
    private Outcome<List<MetadataChange>> convertToMirror(
            ClusterState state, String link, TopicRegistration here, SourceTopic topic) {
        ClusterImage image = state.image();
        if (topic.configs().containsKey(MirrorLink.TOPIC_CONFIG_KEY)) {
            return Outcome.refused(
                    Reason.POLICY_VIOLATION,
                    ("%s is also a mirror topic in the source cluster, so it would be read-only in both clusters."
                                    + " Make it writable there first, with 'millrace mirror promote %s' or 'mirror failover'.")
                            .formatted(here.name(), here.name()));
        }
        Optional<OperationError> loss =
                DeletionProtection.error(here, "it cannot become a mirror topic, which can truncate its records");
        if (loss.isPresent()) {
            return new Outcome.Refused<>(loss.get());
        }
        boolean stored = here.partitions().stream()
                .flatMap(partition -> image.remoteLogRange(here.id(), partition.partition()).stream())
                .anyMatch(mark -> !mark.isEmpty());
        if (stored) {
            return Outcome.refused(
                    Reason.POLICY_VIOLATION,
                    ("%s has records in this cluster's remote storage, which may differ from those in the source"
                                    + " cluster. Delete them first by setting remote.storage.enable=false and"
                                    + " remote.log.delete.on.disable=true.")
                            .formatted(here.name()));
        }
        if (here.partitions().size() > topic.partitions()) {
            return Outcome.refused(
                    Reason.INVALID_PARTITIONS,
                    ("%s has %s partitions in this cluster and %s in the source cluster. The records in the extra"
                                    + " partitions would be lost.")
                            .formatted(here.name(), here.partitions().size(), topic.partitions()));
        }
        List<MetadataChange> changes = new ArrayList<>();
        changes.add(new MirrorTopicChanged(here.id(), mirrorOf(link, topic)));
        here.partitions()
                .forEach(partition -> changes.add(
                        new PartitionChanged(here.id(), partition.withEpochAfter(partition.leaderEpoch()))));
        if (!topic.configs().isEmpty()) {
            changes.add(new TopicConfigChanged(here.id(), configSync.initialConfigs(image, topic)));
        }
        Outcome<List<MetadataChange>> more = addPartitions(image, here, topic.partitions());
        return more.map(added -> {
            changes.addAll(added);
            return changes;
        });
    }

    private Outcome<List<MetadataChange>> syncWithSource(
            ClusterState state, MirrorTopic known, TopicRegistration here, SourceTopic topic) {
        ClusterImage image = state.image();
        MirrorTopic synced = topic.configs().isEmpty() ? known : mirrorOf(known.link(), topic);
        Map<String, String> overrides = configSync.syncedConfigs(image, here, topic);
        return addPartitions(image, here, topic.partitions()).map(added -> {
            List<MetadataChange> changes = new ArrayList<>(added);
            if (!overrides.equals(here.overrides())) {
                changes.add(new TopicConfigChanged(here.id(), overrides));
            }
            if (!synced.equals(known)) {
                changes.add(new MirrorTopicChanged(here.id(), synced));
            }
            return changes;
        });
    }

    private static Outcome<List<MetadataChange>> addPartitions(ClusterImage image, TopicRegistration here, int count) {
        int present = here.partitions().size();
        if (count <= present) {
            return Outcome.done(List.of());
        }
        int replicas = here.partitions().get(0).targetReplicas().size();
        return new ReplicaPlacement(image)
                .place(here.name(), present, count - present, replicas)
                .map(partitions -> List.of(new PartitionsAdded(here.id(), partitions)));
    }

    // ---- leader epochs

    /**
     * Raises leader epochs to match the source. Otherwise records with a higher epoch than their partition would be
     * treated as invalid, and consumers that have seen the higher epoch would wait for it forever. The reply is the
     * number of epochs raised.
     */
    public static Decision<Integer> raiseLeaderEpochs(ClusterState state, List<SourceLeaderEpoch> seen) {
        List<MetadataChange> changes = new ArrayList<>();
        for (SourceLeaderEpoch term : seen) {
            state.image()
                    .topic(term.topicId())
                    .filter(topic ->
                            state.image().mirrors().sourceOf(topic.id()).isPresent())
                    .flatMap(topic -> topic.partition(term.partition()))
                    .filter(partition -> partition.leaderEpoch() < term.leaderEpoch())
                    .ifPresent(partition -> changes.add(
                            new PartitionChanged(term.topicId(), partition.withEpochAfter(term.leaderEpoch() - 1))));
        }
        return new Decision<>(changes, changes.size());
    }

    /**
     * Promotes mirror topics in a single commit. They become writable and stop replicating from the source. The reply
     * has the names of the promoted topics.
     *
     * @param topics selects among the link's topics
     */
    public static Decision<List<String>> promote(ClusterState state, String link, Predicate<String> topics) {
        List<MetadataChange> changes = new ArrayList<>();
        List<String> promoted = new ArrayList<>();
        List<TopicRegistration> following = mirroringTopics(state.image(), link);
        for (TopicRegistration topic : following) {
            if (topics.test(topic.name())) {
                promoted.add(topic.name());
                changes.add(new MirrorTopicChanged(topic.id(), new MirrorTopic(link, false)));
                topic.partitions()
                        .forEach(partition -> changes.add(new PartitionChanged(
                                topic.id(),
                                partition.withEpochAfter(partition.leaderEpoch() + PROMOTION_EPOCH_GAP - 1))));
            }
        }
        MirrorLink known = state.image().mirrors().links().get(link);
        if (known != null
                && known.options().syncsAcls()
                && !promoted.isEmpty()
                && promoted.size() == following.size()) {
            // Decommissioning the source must not revoke ACLs here.
            changes.add(new MirrorLinked(known.with(known.options().withoutAcls())));
        }
        promoted.sort(Comparator.naturalOrder());
        return new Decision<>(changes, promoted);
    }

    private static <T> Decision<Outcome<T>> reject(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
