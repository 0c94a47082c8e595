package io.millrace.metadata.quorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cluster's metadata in one thread and from one seed: real {@link QuorumNode}s over a network that loses, delays and doubles messages,
 * over journals that are cut off in the middle of a write, with clocks of different speed, wrong lists of members, and perhaps older
 * versions among them. Confined to one test; {@link QuorumFaults} does harm to it.
 */
final class SimulatedQuorum {
    final SimulatedTime time;
    final SimulatedHistory history = new SimulatedHistory();
    final SimulatedRegister register;
    final Faults faults;
    /** Whether this cluster began with a register. */
    final boolean hasRegister;

    /** Nodes that the list of addresses names. */
    final Set<Integer> named = new TreeSet<>();

    final TreeMap<Integer, SimulatedLife> lives = new TreeMap<>();
    /** Links that carry nothing, each in one direction. */
    final Set<Link> cut = new TreeSet<>(Comparator.comparing(Link::from).thenComparing(Link::to));

    /** Nodes that are to leave the cluster for good, or have. */
    final Set<Integer> gone = new TreeSet<>();

    private final TreeMap<Integer, SimulatedJournal> journals = new TreeMap<>();
    private final Map<Integer, Boolean> modern = new HashMap<>();
    private final Map<Integer, Long> thaws = new HashMap<>();
    private final Map<Integer, Long> joined = new HashMap<>();
    private Optional<Integer> onlyProposer = Optional.empty();
    private boolean quiet;
    private long joins;
    private int tokens;

    record Link(int from, int to) {}

    /** How much goes wrong. Immutable. */
    record Faults(double lost, double late, double breakOff, boolean wipes, boolean grows) {}

    SimulatedQuorum(long seed, int nodes, Faults faults, boolean hasRegister) {
        this.time = new SimulatedTime(seed);
        this.faults = faults;
        this.hasRegister = hasRegister;
        this.register = new SimulatedRegister(time, faults.lost());
        for (int node = 1; node <= nodes; node++) {
            named.add(node);
            add(node, !hasRegister);
        }
    }

    /** A node with a blank journal comes. */
    void add(int node, boolean isModern) {
        modern.put(node, isModern);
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

    /** Starts a node that does not run; an older version cannot read a journal of elections. */
    void start(int node) {
        boolean canRead = isModern(node) || !journal(node).isOfElections();
        if (!lives.containsKey(node) && canRead) {
            joined.put(node, joins++);
            thaws.remove(node);
            lives.put(node, new SimulatedLife(this, node, isModern(node)));
            look();
        }
    }

    boolean isModern(int node) {
        return Boolean.TRUE.equals(modern.get(node));
    }

    void install(int node, boolean isModern) {
        modern.put(node, isModern);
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

    /** Ends every fault of the network, the disks and the register. */
    void repair() {
        time.calm = true;
        cut.clear();
        thaws.clear();
        gone.clear();
        register.reachable = true;
        journals.values().forEach(SimulatedJournal::repair);
        nodes().forEach(node -> install(node, true));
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
        Set<Integer> older = new TreeSet<>(there);
        lives.values().stream().filter(other -> other.isModern).forEach(other -> older.remove(other.id));
        life.see(there, older);
    }

    private boolean isLinked(int from, int to) {
        return !cut.contains(new Link(from, to));
    }

    void send(SimulatedLife from, int to, Message message) {
        SimulatedLife receiver = lives.get(to);
        if (receiver == null
                || !receiver.understands(message)
                || !isLinked(from.id, to)
                || time.happens(faults.lost())) {
            return;
        }
        int copies = time.happens(faults.lost()) ? 2 : 1;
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
