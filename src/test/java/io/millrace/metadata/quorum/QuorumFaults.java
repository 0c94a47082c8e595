package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.SimulatedQuorum.Link;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** What goes wrong in a {@link SimulatedQuorum}, one after the other, each before the last one has healed. Confined to one test. */
final class QuorumFaults {
    private static final int KINDS = 15;

    private final SimulatedQuorum world;
    private final SimulatedTime time;

    QuorumFaults(SimulatedQuorum world) {
        this.world = world;
        this.time = world.time;
    }

    /** Lets faults happen for a while. */
    void storm(long forMs) {
        time.after(time.random.nextInt(1_000), this::next);
        time.run(forMs);
    }

    private int anyNode() {
        List<Integer> nodes = List.copyOf(world.nodes());
        return nodes.get(time.random.nextInt(nodes.size()));
    }

    private void next() {
        if (time.calm) {
            return;
        }
        int node = anyNode();
        switch (time.random.nextInt(KINDS)) {
            case 0, 1, 2 -> world.crash(node);
            case 3 -> crashAll();

            case 6 -> world.freeze(node, time.random.nextInt(6_000));
            case 7 -> cut((from, to) -> from == node || to == node);
            case 8 -> world.cut.add(new Link(node, anyNode()));
            case 9, 10 -> world.cut.clear();
            case 11 -> wipe(node, 5_000);
            case 12 -> changeNodes(node);
            case 5, 13 -> isolate();
            case 4 -> cutBetween(node, anyNode());
            default -> grow();
        }

        world.look();
        time.after(300 + time.random.nextInt(4_000), this::next);
    }

    private void crashAll() {
        world.nodes().forEach(node -> world.crash(node, 300));

        world.cut.clear();
        cutBetween(anyNode(), anyNode()); // two that may both stand
    }

    void cutBetween(int one, int other) {
        if (one != other) {
            world.cut.add(new Link(one, other));
            world.cut.add(new Link(other, one));
        }
    }

    private void cut(BiPredicate<Integer, Integer> which) {
        world.cut.clear();
        for (int from : world.nodes()) {
            for (int to : world.nodes()) {
                if (from != to && which.test(from, to)) {
                    world.cut.add(new Link(from, to));
                }
            }
        }
    }

    /** Loses a disk, as long as that leaves a majority of them, or half of all where nothing else is missing. */
    private boolean wipe(int node, int backWithinMs) {
        Set<Integer> voters = world.history.voters();
        Set<Integer> written = new TreeSet<>(voters);
        written.removeIf(voter -> world.journal(voter).tail().isEmpty());
        boolean allWritten = written.size() == voters.size();
        written.remove(node);
        boolean enough = Majority.isReached(voters, written) || (allWritten && 2 * written.size() == voters.size());
        if (!world.faults.wipes() || !voters.contains(node) || !enough) {
            return false;
        }
        world.crash(node, backWithinMs);
        world.replaceDisk(node);
        return true;
    }

    /** The leader is cut off; while it still believes in itself, one of the others loses its disk and meets only it. */
    private void isolate() {
        int leader = world.leader().orElse(0);
        int other = anyNode();
        if (leader == 0 || leader == other) {
            return;
        }
        cut((from, to) -> from == leader || to == leader);
        time.after(600 + time.random.nextInt(1_400), () -> {
            if (!time.calm && wipe(other, 50)) {
                Set<Integer> both = Set.of(leader, other);
                cut((from, to) -> both.contains(from) != both.contains(to));
                world.look();
            }
        });
    }

    /** Two nodes more, and soon the leader is alone with them. */
    private void grow() {
        int before = world.nodes().size();
        if (!world.faults.grows() || before >= world.named.size() + 2) {
            return;
        }

        Set<Integer> together = new TreeSet<>(Set.of(before + 1, before + 2));
        together.forEach(world::add);
        time.after(100 + time.random.nextInt(900), () -> {
            if (!time.calm) {
                world.leader().ifPresent(together::add);
                cut((from, to) -> together.contains(from) != together.contains(to));
                world.look();
            }
        });
    }

    /** A node goes for good, or one that went comes back. */
    private void changeNodes(int node) {
        Set<Integer> voters = world.history.voters();
        if (!world.faults.grows()) {
            return;
        }
        if (world.gone.isEmpty() && voters.size() > 3) {
            world.gone.add(node);
            world.kill(node);
        } else if (!world.gone.isEmpty() && world.gone.stream().noneMatch(voters::contains)) {
            Set<Integer> back = Set.copyOf(world.gone);
            world.gone.clear();
            back.forEach(world::start);
        }
    }
}
