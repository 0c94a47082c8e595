package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cluster's metadata in one thread and from one seed: real {@link QuorumNode}s over a network that loses, delays and doubles messages,
 * over journals that are cut off in the middle of a write, with clocks of different speed and wrong lists of members. Confined to one test; {@link QuorumFaults} does harm to it.
 */
final class SimulatedQuorum {
    private static final int OLD_ENTRIES = 5;

    final SimulatedTime time;
    final SimulatedHistory history = new SimulatedHistory();

    final Faults faults;

    /** Nodes that the list of addresses names. */
    final Set<Integer> named = new TreeSet<>();

    final TreeMap<Integer, SimulatedLife> lives = new TreeMap<>();
    /** Links that carry nothing, each in one direction. */
    final Set<Link> cut = new TreeSet<>(Comparator.comparingInt(Link::from).thenComparingInt(Link::to));

    /** Nodes that are to leave the cluster for good, or have. */
    final Set<Integer> gone = new TreeSet<>();

    /** Nodes that register, but never finish starting. */
    final Set<Integer> neverReady = new TreeSet<>();

    /** The types of the messages that were delivered twice. */
    final Set<Class<?>> duplicated = new HashSet<>();

    private final TreeMap<Integer, SimulatedJournal> journals = new TreeMap<>();

    private final Map<Integer, Long> thaws = new HashMap<>();
    private final Map<Integer, Long> joined = new HashMap<>();
    private Optional<Integer> onlyProposer = Optional.empty();
    private boolean quiet;
    private long joins;
    private int tokens;

    record Link(int from, int to) {}

    /** How much goes wrong. Immutable. */
    record Faults(double lost, double late, double breakOff, boolean wipes, boolean grows) {}

    SimulatedQuorum(long seed, int nodes, Faults faults, boolean predatesElections) {
        this.time = new SimulatedTime(seed);
        this.faults = faults;

        for (int node = 1; node <= nodes; node++) {
            named.add(node);
            replaceDisk(node);
        }
        if (predatesElections) {
            writeLogsWithoutElections();
        }
        named.forEach(this::start);
    }

    /**
     * Fills the logs as a version without elections left them. Each entry but the last is on a majority, and therefore
     * committed. The last one is on any number of nodes, and some nodes have voted in a term that never started.
     */
    private void writeLogsWithoutElections() {
        List<Integer> behindLast = new ArrayList<>(named);
        Collections.shuffle(behindLast, time.random);
        int majority = Majority.needed(named);
        int holders = named.size();
        EntryId base = EntryId.NONE;
        for (int version = 1; version <= OLD_ENTRIES; version++) {
            String token = nextToken();
            List<MetadataChange> changes = version == 1
                    ? List.of()
                    : List.of(new BrokerConfigChanged(
                            ClusterImage.CLUSTER_DEFAULT, Map.of(SimulatedHistory.TOKEN, token)));
            Entry entry = new Entry(new EntryId(1, version, 1, version), base, named, changes);
            if (version > 2) {
                holders = time.random.nextInt(version == OLD_ENTRIES ? 1 : majority, holders + 1);
            }
            behindLast.subList(0, holders).forEach(node -> journal(node).preload(entry, time.random.nextInt(1, 3)));
            if (version > 1 && holders >= majority) {
                history.answer(token, true);
            }
            base = entry.id();
        }
    }

    /** A node with a blank journal comes. */
    void add(int node) {
        replaceDisk(node);
        start(node);
    }

    void replaceDisk(int node) {
        journals.put(node, new SimulatedJournal(time.random, time.calm ? 0 : faults.breakOff(), history::propose));
    }

    Set<Integer> nodes() {
        return journals.keySet();
    }

    SimulatedJournal journal(int node) {
        return Objects.requireNonNull(journals.get(node));
    }

    /** Starts a node that does not run. */
    void start(int node) {

        if (!lives.containsKey(node)) {
            joined.put(node, joins++);
            thaws.remove(node);
            lives.put(node, new SimulatedLife(this, node));
            look();
        }
    }

    boolean isAlive(SimulatedLife life) {
        return lives.get(life.id) == life;
    }

    /** Kills a node, which comes back soon. */
    void crash(int node) {
        crash(node, 5_000);
    }

    void crash(int node, int backWithinMs) {
        if (kill(node)) {
            time.after(time.random.nextInt(backWithinMs), () -> {
                if (!gone.contains(node)) {
                    start(node);
                }
            });
        }
    }

    boolean kill(int node) {
        boolean lived = lives.remove(node) != null;
        look();
        return lived;
    }

    void freeze(int node, long forMs) {
        thaws.put(node, time.nowMs() + forMs);
    }

    long thawOf(int node) {
        return thaws.getOrDefault(node, 0L);
    }

    /** Ends every fault of the network and the disks. */
    void repair() {
        time.calm = true;
        cut.clear();
        thaws.clear();
        gone.clear();

        journals.values().forEach(SimulatedJournal::repair);
    }

    /** Lists of members move late, and now and then wrongly. */
    void look() {
        for (SimulatedLife life : List.copyOf(lives.values())) {
            time.after(time.random.nextInt(300), () -> {
                if (isAlive(life)) {
                    look(life);
                }
            });
        }
    }

    private void look(SimulatedLife life) {
        List<Integer> there = new ArrayList<>(lives.keySet().stream()
                .filter(other -> other == life.id || (isLinked(life.id, other) && isLinked(other, life.id)))
                .toList());
        if (there.size() > 1 && time.happens(0.05)) {
            int missed = there.get(time.random.nextInt(there.size()));
            there.removeIf(other -> other == missed && other != life.id);
        }
        int first = time.happens(0.15) ? life.id : 0; // takes itself for the oldest
        there.sort(Comparator.comparing((Integer other) -> other != first).thenComparing(joined::get));
        life.see(there);
    }

    private boolean isLinked(int from, int to) {
        return !cut.contains(new Link(from, to));
    }

    void send(SimulatedLife from, int to, Message message) {
        SimulatedLife receiver = lives.get(to);
        if (receiver == null || !isLinked(from.id, to) || time.happens(faults.lost())) {

            return;
        }
        int copies = time.happens(faults.lost()) ? 2 : 1;
        if (copies > 1) {
            duplicated.add(message.getClass());
        }
        for (int copy = 0; copy < copies; copy++) {
            long delayMs = time.happens(faults.late()) ? time.random.nextInt(4_000) : 1 + time.random.nextInt(10);
            time.after(delayMs, () -> receiver.receive(from.id, message));
        }
    }

    String missingFounders(Set<Integer> nodes) {
        return nodes.containsAll(named) ? "" : "not all of %s are here".formatted(named);
    }

    Optional<Integer> leader() {
        return lives.values().stream()
                .filter(life -> life.node.isLeader())
                .map(life -> life.id)
                .findFirst();
    }

    /** Has this node alone change something, or all again. */
    void letPropose(Optional<Integer> only) {
        onlyProposer = only;
    }

    void letNobodyPropose() {
        quiet = true;
    }

    boolean proposes(int node) {
        return !quiet && onlyProposer.map(only -> only == node).orElse(true);
    }

    String nextToken() {
        return "t" + tokens++;
    }

    boolean isGone(int node) {
        return gone.contains(node);
    }

    /** A registered node that is to be removed, and does not run. */
    Optional<Integer> removalFrom(Set<Integer> brokers) {
        return gone.stream()
                .filter(node -> brokers.contains(node) && !lives.containsKey(node))
                .findFirst();
    }
}
