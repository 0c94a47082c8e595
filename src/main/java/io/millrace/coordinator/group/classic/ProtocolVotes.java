package io.millrace.coordinator.group.classic;

import io.millrace.common.Invariants;
import io.millrace.coordinator.group.event.MemberProtocol;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the protocol of a classic group: of those that all members support, the one that most members prefer. */
public final class ProtocolVotes {
    private ProtocolVotes() {}

    /** Returns whether all other members support at least one of these protocols. */
    public static boolean hasCommonProtocol(Stream<List<MemberProtocol>> others, List<MemberProtocol> protocols) {
        Set<String> common = names(protocols);
        others.forEach(other -> common.retainAll(names(other)));
        return !common.isEmpty();
    }

    /** Returns the protocol of the next generation. A tie goes to the protocol whose first voter joined first. */
    public static String selectProtocol(Collection<ClassicMember> members) {
        Set<String> candidates = names(members.iterator().next().protocols());
        members.forEach(member -> candidates.retainAll(names(member.protocols())));
        Invariants.check(!candidates.isEmpty(), "the members of a group have no protocol in common");
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (ClassicMember member : members) {
            votes.merge(vote(member, candidates), 1, Integer::sum);
        }
        int most = votes.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
        return votes.entrySet().stream()
                .filter(entry -> entry.getValue() == most)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    private static String vote(ClassicMember member, Set<String> candidates) {
        return member.protocols().stream()
                .map(MemberProtocol::name)
                .filter(candidates::contains)
                .findFirst()
                .orElseThrow();
    }

    private static Set<String> names(List<MemberProtocol> protocols) {
        Set<String> names = new HashSet<>();
        protocols.forEach(protocol -> names.add(protocol.name()));
        return names;
    }
}
