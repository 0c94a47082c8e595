package io.millrace.metadata.quorum;

import java.util.Set;
import java.util.TreeSet;

/** Majority arithmetic. A majority is more than half of the voters, so any two majorities overlap. Stateless. */
public final class Majority {
    private Majority() {}

    public static boolean isReached(Set<Integer> voters, Set<Integer> nodes) {
        return voters.stream().filter(nodes::contains).count() >= needed(voters);
    }

    public static int needed(Set<Integer> voters) {
        return voters.size() / 2 + 1;
    }

    /** Returns a sentence fragment that reports the missing majority and tells the operator what to do. */
    static String describeMissing(Set<Integer> voters, Set<Integer> here) {
        return ("a quorum requires %s of voters %s, but only %s are available. Start the other brokers. If"
                        + " their disks are permanently lost, see 'millrace cluster recover'")
                .formatted(needed(voters), new TreeSet<>(voters), new TreeSet<>(here));
    }
}
