package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** What a simulated cluster has committed: one history, on whichever node it is looked at. Confined to one test. */
final class SimulatedHistory {
    static final String TOKEN = "token";

    private final Map<EntryId, Entry> entries = new HashMap<>();
    private final TreeMap<Long, EntryId> effective = new TreeMap<>(Map.of(0L, EntryId.NONE));
    private final Set<String> answered = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private final Map<EntryId, ClusterState> states =
            new HashMap<>(Map.of(EntryId.NONE, MetadataLogState.EMPTY.state()));
    private int terms;

    /** Notes a commit that somebody wants. */
    void propose(Entry entry) {
        entries.putIfAbsent(entry.id(), entry);
    }

    /** A commit is effective on a node, and with it all before it. Its state must be that of replaying them. */
    void effective(int node, EntryId last, ClusterState state) {
        TreeMap<Long, EntryId> path = new TreeMap<>();
        EntryId entryId = last;
        while (!effective.containsKey(entryId.version())) {
            path.put(entryId.version(), entryId);
            Entry entry = entries.get(entryId);
            if (entry == null) {
                throw new AssertionError("nobody made " + entryId + ", which is effective on node " + node);
            }
            entryId = entry.base();
        }
        if (!entryId.equals(effective.get(entryId.version()))) {
            throw new AssertionError("%s on node %s comes behind %s, and not behind %s"
                    .formatted(last, node, entryId, effective.get(entryId.version())));
        }
        path.values().forEach(one -> {
            effective.put(one.version(), one);
            terms += entry(one).startsTerm() ? 1 : 0;
            states.put(
                    one,
                    Objects.requireNonNull(states.get(entry(one).base()))
                            .apply(entry(one).changes()));
        });
        if (!state.equals(states.get(last))) {
            throw new AssertionError(
                    "node %s has %s at %s instead of %s".formatted(node, state, last, states.get(last)));
        }
    }

    private Entry entry(EntryId entryId) {
        return Objects.requireNonNull(entries.get(entryId));
    }

    void answer(String token, boolean committed) {
        (committed ? answered : refused).add(token);
    }

    /** How many commits there are. */
    int size() {
        return effective.size() - 1;
    }

    /** How many terms began. */
    int terms() {
        return terms;
    }

    EntryId last() {
        return effective.lastEntry().getValue();
    }

    /** Nodes whose journals count. */
    Set<Integer> voters() {
        Entry last = entries.get(last());
        return last == null ? Set.of() : last.votersAfter();
    }

    /** Whether a node committed something behind another commit. */
    boolean hasOf(int writer, EntryId behind) {
        return effective.tailMap(behind.version(), false).values().stream()
                .anyMatch(entryId ->
                        entryId.proposer() == writer && !entry(entryId).startsTerm());
    }

    /** What was answered is there, and what was refused is not. */
    void judgeAnswers() {
        Set<String> tokens = new HashSet<>();
        effective.values().stream()
                .filter(entries::containsKey)
                .flatMap(entryId -> entry(entryId).changes().stream())
                .filter(change -> change instanceof BrokerConfigChanged)
                .map(change -> (BrokerConfigChanged) change)
                .filter(change -> change.nodeId() == ClusterImage.CLUSTER_DEFAULT)
                .forEach(change -> tokens.add(change.overrides().get(TOKEN)));
        for (String token : answered) {
            if (!tokens.contains(token)) {
                throw new AssertionError(token + " was answered and is lost");
            }
        }
        for (String token : refused) {
            if (tokens.contains(token)) {
                throw new AssertionError(token + " was refused and is there");
            }
        }
    }
}
