package io.millrace.feature.balancer.runtime;

import io.millrace.metadata.balance.Move;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.End;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts between the planner's moves and their registrations in the metadata. Stateless. */
final class Moves {
    private Moves() {}

    static MoveRegistration registration(Move move, long startedMs) {
        return new MoveRegistration(
                move.id(),
                move.topic(),
                move.before(),
                move.after(),
                move.reason().name().toLowerCase(Locale.ROOT),
                move.explanation(),
                move.bytes(),
                startedMs,
                Optional.empty());
    }

    static Move planned(MoveRegistration move) {
        return new Move(
                move.partition(),
                move.topic(),
                move.adding().isEmpty() ? Move.Kind.LEADER : Move.Kind.REPLICA,
                replacedOrFirst(move.from(), move.to()),
                replacedOrFirst(move.to(), move.from()),
                move.from(),
                move.to(),
                move.sizeBytes(),
                reason(move.reason()),
                move.explanation());
    }

    /** Describes a move for the log. */
    static String describe(MoveRegistration move) {
        return "Move of %s-%s from %s to %s %s. %s"
                .formatted(
                        move.topic(),
                        move.partition().partition(),
                        move.from(),
                        move.to(),
                        move.end()
                                .map(end -> end.result().name().toLowerCase(Locale.ROOT))
                                .orElse("started"),
                        move.end()
                                .map(End::message)
                                .filter(text -> !text.isEmpty())
                                .orElse(move.explanation()));
    }

    private static int replacedOrFirst(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(id -> !others.contains(id)).findFirst().orElse(replicas.get(0));
    }

    /** During a rolling upgrade, an earlier controller may have used a reason that this version does not know. */
    private static Move.Reason reason(String name) {
        return Arrays.stream(Move.Reason.values())
                .filter(reason -> reason.name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(Move.Reason.REPLICA_COUNT);
    }
}
