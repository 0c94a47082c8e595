package io.millrace.metadata.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a {@link SimulatedQuorum} must do once nothing goes wrong any more, and must have done before: a majority alone serves, then all
 * do, nobody is disturbed by a single node, all agree, and every answer was true. Confined to one test.
 */
final class QuorumJudgement {
    private static final int FIRST_COMMITS_MS = 20_000;

    private final SimulatedQuorum world;
    private final SimulatedTime time;

    QuorumJudgement(SimulatedQuorum world) {
        this.world = world;
        this.time = world.time;
    }

    void judge() {
        world.repair();
        world.nodes().forEach(world::kill);

        time.run(6_000);
        smallestMajority().forEach(world::start);
        expectService("a majority alone");

        world.nodes().forEach(world::start);
        expectService("all");
        expectNoDisturbance();

        world.letNobodyPropose();
        time.run(8_000);
        Set<EntryId> ends = new HashSet<>();
        world.lives.values().forEach(life -> ends.add(life.node.committed()));
        check(ends.size() == 1, "they do not agree");
        world.history.judgeAnswers();
    }

    /** Those with metadata, as few as are a majority; all where a cluster is still to be founded. */
    private Set<Integer> smallestMajority() {
        List<Integer> written = new ArrayList<>(world.nodes().stream()
                .filter(node -> !world.journal(node).tail().isEmpty())
                .toList());
        Collections.shuffle(written, time.random);
        Set<Integer> some = new TreeSet<>();
        for (int node : written) {
            some.add(node);
            MetadataLogState longest = some.stream()
                    .map(one -> world.journal(one).tail())
                    .reduce((one, other) -> other.last().isAfter(one.last()) ? other : one)
                    .orElseThrow();
            if (Majority.isReached(longest.voters(), some)) {
                return some;
            }
        }
        return world.nodes();
    }

    private void expectService(String who) {
        time.run(FIRST_COMMITS_MS);
        int commits = world.history.size();
        int terms = world.history.terms();
        time.run(5_000);
        check(world.history.size() >= commits + 10, "no commits with " + who);
        check(world.history.terms() <= terms + 1, "elections in a calm cluster, " + who);
    }

    /** One link to the leader is cut, in one direction or both: nobody else may notice. */
    private void expectNoDisturbance() {
        int leader = world.leader().orElseThrow(() -> new AssertionError("nobody leads" + world.lives.values()));
        List<Integer> others =
                world.nodes().stream().filter(node -> node != leader).toList();
        if (others.size() < 2) {
            return;
        }
        int other = others.get(time.random.nextInt(others.size()));
        int terms = world.history.terms();
        new QuorumFaults(world).cutBetween(leader, other);
        if (time.random.nextBoolean()) {
            world.cut.remove(new SimulatedQuorum.Link(leader, other));
        }
        world.look();
        time.run(3_000);
        EntryId last = world.history.last();
        world.letPropose(Optional.of(other));
        time.run(3_000);
        check(!last.isAfter(lifeOf(other).node.committed()), "no news reach node " + other);
        check(world.history.hasOf(other, last), "nothing is committed by node " + other);
        world.cut.clear();
        world.letPropose(Optional.empty());
        world.look();
        int commits = world.history.size();
        time.run(4_000);
        check(world.history.terms() == terms, "elections because node %s did not reach the leader".formatted(other));
        check(world.history.size() >= commits + 10, "no commits after a link was cut");
    }

    private SimulatedLife lifeOf(int node) {
        return Optional.ofNullable(world.lives.get(node)).orElseThrow();
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("%s; the last commit is %s, of voters %s%s"
                    .formatted(otherwise, world.history.last(), world.history.voters(), world.lives.values()));
        }
    }
}
