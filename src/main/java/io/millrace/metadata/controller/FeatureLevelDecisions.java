package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Enforces the feature level, so that a cluster commits only changes that all of its brokers support. A broker that
 * received an unreadable change would stall, and the cluster's metadata with it. The level also keeps older versions from
 * opening the data, so it rises above {@link ChangeKind#LAST_AUTOMATIC} only in a new installation or on request. Pure.
 */
public final class FeatureLevelDecisions {
    private FeatureLevelDecisions() {}

    /** Returns the level of a new cluster that has these members, if it is above the one that each records at its start. */
    public static List<MetadataChange> atBootstrap(Map<Integer, Integer> supported) {
        int all = supported.values().stream().min(Integer::compare).orElse(0);
        return all > ChangeKind.LAST_AUTOMATIC ? List.of(new FeatureLevelRaised(all)) : List.of();
    }

    /**
     * Raises the level to {@link ChangeKind#LAST_AUTOMATIC}, before a starting broker of a cluster writes anything else. A broker that
     * is down does not hold the level back, and has to be upgraded before it returns. A running one that is too old would stop at
     * that record, so the start is rejected instead.
     *
     * @param supported the highest level that each member supports, by node ID
     * @return whether the level changed
     */
    public static Decision<Outcome<Boolean>> atClusterStart(ClusterState state, Map<Integer, Integer> supported) {
        if (state.featureLevel() >= ChangeKind.LAST_AUTOMATIC) {
            return new Decision<>(List.of(), Outcome.done(false));
        }
        List<Integer> older = olderThan(ChangeKind.LAST_AUTOMATIC, supported);
        return older.isEmpty()
                ? new Decision<>(List.of(new FeatureLevelRaised(ChangeKind.LAST_AUTOMATIC)), Outcome.done(true))
                : reject(nodes(older) + " running a version before " + ChangeKind.ROLLBACK_VERSION
                        + ", which cannot be in a cluster with this version. Upgrade the cluster to "
                        + ChangeKind.ROLLBACK_VERSION + " first, or stop all brokers and then start"
                        + " them with this version. Until then, you can start this broker with its earlier version.");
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

    /** Returns a no-op change. Committing it proves that the state it was computed from was the latest. */
    public static MetadataChange noOpChange(ClusterState state) {
        return new FeatureLevelRaised(state.featureLevel());
    }

    /** Admits all changes except those that wait for the finalization of an upgrade. */
    public static Outcome<List<MetadataChange>> admit(ClusterState state, List<MetadataChange> changes) {
        return changes.stream()
                .map(MetadataChange::kind)
                .filter(kind -> !state.isSupported(kind))
                .findFirst()
                .<Outcome<List<MetadataChange>>>map(kind -> new Outcome.Refused<>(notFinalizedError(kind)))
                .orElseGet(() -> Outcome.done(changes));
    }

    /** Describes the brokers that keep the cluster from reaching a level. */
    private static List<String> obstacles(ClusterState state, int level, Map<Integer, Integer> supported) {
        List<Integer> older = olderThan(level, supported);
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

    private static List<Integer> olderThan(int level, Map<Integer, Integer> supported) {
        return supported.entrySet().stream()
                .filter(member -> member.getValue() < level)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static String nodes(List<Integer> ids) {
        String named = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return ids.size() == 1 ? "Broker " + named + " is" : "Brokers " + named + " are";
    }
}
