package io.millrace.tiering;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Offsets of a partition that cannot be read, as people are told of them. Immutable.
 *
 * @param next the first that can be read behind them
 * @param why of the first object
 */
record HoleRun(TopicPartition partition, long from, long next, String why) {
    private static final int NAMED = 3;

    /** What is wrong and what to do, for an alert; empty where nothing is. */
    static Optional<String> complaint(List<HoleRun> runs) {
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        HoleRun first = runs.get(0);
        String more = runs.size() > NAMED
                ? ", and " + Amounts.count(runs.size() - NAMED, "gap") + " more that the log names"
                : "";
        return Optional.of("Records in the object store cannot be read: "
                + runs.stream().limit(NAMED).map(HoleRun::describe).collect(Collectors.joining("; ")) + more + ". "
                + first.why()
                + " Have the store serve it as it was written, or have groups go on behind it: millrace group reset-offsets GROUP --topic "
                + first.partition().topic() + ":" + first.partition().partition() + " --to " + first.next()
                + " --execute");
    }

    private String describe() {
        return partition + " from offset " + from + " to " + (next - 1) + ", the next that can be read is " + next;
    }
}
