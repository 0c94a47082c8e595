package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.FieldNames;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enforces the feature level, so that a cluster commits only changes that all of its brokers support. A broker that
 * received an unreadable change would stall, and the cluster's metadata with it. The level also keeps older versions from
 * opening the data, so it rises above {@link ChangeKind#LAST_AUTOMATIC} only in a new installation or on request. Pure.
 */
public final class FeatureLevelDecisions {
    /** An older broker would ignore these topic configs, and reject every later change to the configs of the topic. */
    private static final Map<String, ChangeKind> KINDS_BY_TOPIC_KEY = Map.of(
            TopicConfig.RECORD_VALIDATION_KEY,
            ChangeKind.RECORD_VALIDATION,
            TopicConfig.DELETION_PROTECTION_KEY,
            ChangeKind.DELETION_PROTECTION,
            ScheduleSettings.PARTITIONER_KEY,
            ChangeKind.SCHEDULE_PARTITIONING,
            HoldSettings.GROUPS_KEY,
            ChangeKind.RETENTION_HOLDS,
            HoldSettings.MAX_BYTES_KEY,
            ChangeKind.RETENTION_HOLDS,
            ViewRegistration.TOMBSTONES,
            ChangeKind.VIEW_OPTIONS);

    private FeatureLevelDecisions() {}

    /** Returns the level of a new installation that has these members. */
    public static List<MetadataChange> atBootstrap(Map<Integer, Integer> supported) {
        int all = lowest(supported);
        return all >= ChangeKind.LAST_AUTOMATIC ? List.of(new FeatureLevelRaised(all)) : List.of();
    }

    /** Returns the change with which a starting standalone broker records its level, before it writes anything else. */
    public static List<MetadataChange> atStandaloneStart(ClusterState state, boolean newInstallation) {
        int level = newInstallation ? ChangeKind.HIGHEST : ChangeKind.LAST_AUTOMATIC;
        return level > state.featureLevel() ? List.of(new FeatureLevelRaised(level)) : List.of();
    }

    /**
     * Raises the feature level at an operator's request. Every broker must be up and support the level.
     *
     * @param supported the highest level that each member supports, by node ID
     * @return whether the level changed
     */
    public static Decision<Outcome<Boolean>> finalizeUpgrade(
            ClusterState state, int level, Map<Integer, Integer> supported) {
        if (level == state.featureLevel()) {
            return new Decision<>(List.of(), Outcome.done(false));
        }
        if (level < state.featureLevel()) {
            return reject("The feature level is " + state.featureLevel() + ", and cannot be lowered.");
        }
        if (ChangeKind.forNumber(level).isEmpty()) {
            return reject("This broker does not know feature level " + level + ". Its highest level is "
                    + ChangeKind.HIGHEST + ".");
        }
        List<String> obstacles = obstacles(state, level, supported);
        return obstacles.isEmpty()
                ? new Decision<>(List.of(new FeatureLevelRaised(level)), Outcome.done(true))
                : reject("The upgrade cannot be finalized yet. " + String.join(" ", obstacles));
    }

    private static Decision<Outcome<Boolean>> reject(String message) {
        return new Decision<>(List.of(), Outcome.refused(Reason.UNSUPPORTED_VERSION, message));
    }

    /** Returns the error for a request that needs a kind which {@link ChangeKind#requiresFinalization}. */
    public static OperationError notFinalizedError(ChangeKind kind) {
        return new OperationError(
                Reason.UNSUPPORTED_VERSION,
                kind.subject() + " cannot be used until the upgrade is finalized. Once all brokers are upgraded, run"
                        + " 'millrace cluster finalize'. After that, you cannot return to version "
                        + ChangeKind.ROLLBACK_VERSION + ".");
    }

    /** Describes an upgrade that is not finalized, for operators. */
    public static String describeUnfinalized(int level, int highest) {
        return "The upgrade is not finalized (feature level " + level + " of " + highest + ")"
                + (level > ChangeKind.LAST_AUTOMATIC
                        ? ""
                        : ", so you can still return to version " + ChangeKind.ROLLBACK_VERSION)
                + ". To enable the new formats, upgrade all brokers and run 'millrace cluster finalize'.";
    }

    private static int lowest(Map<Integer, Integer> supported) {
        return supported.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    }

    /**
     * Raises the feature level as far as all brokers support it and no operator is needed. All brokers must be up, since the level of one
     * that is down is unknown. Brokers may be down afterwards, because only versions that support the level can rejoin.
     *
     * @param supported the highest level that each member supports, by node ID
     */
    public static List<MetadataChange> raise(ClusterState state, Map<Integer, Integer> supported) {
        int all = Math.min(lowest(supported), ChangeKind.LAST_AUTOMATIC);
        boolean complete =
                supported.keySet().containsAll(state.image().brokers().keySet());
        return complete && all >= ChangeKind.LEVEL.number() && all > state.featureLevel()
                ? List.of(new FeatureLevelRaised(all))
                : List.of();
    }

    /** Returns a no-op change. Committing it proves that the state it was computed from was the latest. */
    public static MetadataChange noOpChange(ClusterState state) {
        return new FeatureLevelRaised(state.featureLevel());
    }

    /**
     * Admits changes that all brokers support, prepending a level increase if one is needed. Rejects other changes,
     * naming the brokers that lack support.
     */
    public static Outcome<List<MetadataChange>> admit(
            ClusterState state, List<MetadataChange> changes, Map<Integer, Integer> supported) {
        Optional<ChangeKind> unknown = firstUnsupported(state, changes);
        if (unknown.isEmpty()) {
            return Outcome.done(changes);
        }
        Outcome<List<MetadataChange>> finalized = admitStandalone(state, changes);
        if (finalized instanceof Outcome.Refused<?>) {
            return finalized;
        }
        List<MetadataChange> withLevel = new ArrayList<>(raise(state, supported));
        if (!withLevel.isEmpty()
                && firstUnsupported(state.apply(withLevel), changes).isEmpty()) {
            withLevel.addAll(changes);
            return Outcome.done(withLevel);
        }
        return Outcome.refused(
                Reason.UNSUPPORTED_VERSION,
                unknown.get().subject() + " cannot be changed until all brokers support this feature. "
                        + String.join(" ", obstacles(state, unknown.get().number(), supported)));
    }

    /** Admits all changes except those that wait for the finalization of an upgrade. */
    public static Outcome<List<MetadataChange>> admitStandalone(ClusterState state, List<MetadataChange> changes) {
        return requiredKinds(changes)
                .filter(kind -> kind.requiresFinalization() && !state.isSupported(kind))
                .findFirst()
                .<Outcome<List<MetadataChange>>>map(kind -> new Outcome.Refused<>(notFinalizedError(kind)))
                .orElseGet(() -> Outcome.done(changes));
    }

    private static Optional<ChangeKind> firstUnsupported(ClusterState state, List<MetadataChange> changes) {
        return requiredKinds(changes).filter(kind -> !state.isSupported(kind)).findFirst();
    }

    /** A level increase needs no check itself, because it is made only if all brokers support it. */
    private static Stream<ChangeKind> requiredKinds(List<MetadataChange> changes) {
        return changes.stream()
                .filter(change -> !(change instanceof FeatureLevelRaised))
                .flatMap(change -> Stream.concat(
                        topicOverrides(change).keySet().stream()
                                .flatMap(key -> Stream.ofNullable(KINDS_BY_TOPIC_KEY.get(key))),
                        Stream.of(enablesUncleanElections(change) ? ChangeKind.REPLICA_SAFETY : requiredKind(change))))
                .distinct();
    }

    /** Every version can store configs, but an older one would ignore or misread these. */
    private static ChangeKind requiredKind(MetadataChange change) {
        if (change instanceof MetadataChange.GroupConfigChanged group
                && group.overrides().containsKey(GroupOverrides.SHARE_ORDERING_KEY)) {
            return ChangeKind.SHARE_ORDERING;
        }
        if (Stream.of(ViewRegistration.MASK, ViewRegistration.TOPIC_MASK)
                .flatMap(key -> Stream.ofNullable(topicOverrides(change).get(key)))
                .flatMap(mask -> FieldNames.read(mask.strip()).stream())
                .anyMatch(FieldNames::hasModifiers)) {
            return ChangeKind.VIEW_OPTIONS;
        }
        return change instanceof MetadataChange.TopicCreated created
                        && ScheduleSettings.isEnabled(created.topic().overrides())
                ? ChangeKind.SCHEDULE_TOPICS
                : change.kind();
    }

    private static Map<String, String> topicOverrides(MetadataChange change) {
        if (change instanceof MetadataChange.TopicCreated created) {
            return created.topic().overrides();
        }
        if (change instanceof MetadataChange.ViewChanged changed) {
            return changed.view().map(ViewRegistration::overrides).orElse(Map.of());
        }
        return change instanceof MetadataChange.TopicConfigChanged changed ? changed.overrides() : Map.of();
    }

    /** Describes the brokers that keep the cluster from reaching a level. */
    private static List<String> obstacles(ClusterState state, int level, Map<Integer, Integer> supported) {
        List<Integer> older = supported.entrySet().stream()
                .filter(member -> member.getValue() < level)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        List<Integer> unreachable = state.image().brokers().keySet().stream()
                .filter(node -> !supported.containsKey(node))
                .sorted()
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!older.isEmpty()) {
            sentences.add(nodes(older) + " running an older version. Upgrade " + (older.size() == 1 ? "it." : "them."));
        }
        if (!unreachable.isEmpty()) {
            sentences.add(nodes(unreachable)
                    + " unreachable, so the version is unknown. Start each unreachable broker, or remove it from"
                    + " the cluster with 'millrace broker remove'.");
        }
        return sentences;
    }

    /** An older broker rejects this value, and could no longer resolve the config. */
    private static boolean enablesUncleanElections(MetadataChange change) {
        return ReplicaPolicy.enablesUncleanElections(
                change instanceof MetadataChange.BrokerConfigChanged broker
                        ? broker.overrides()
                        : topicOverrides(change));
    }

    private static String nodes(List<Integer> ids) {
        String named = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return ids.size() == 1 ? "Broker " + named + " is" : "Brokers " + named + " are";
    }
}
