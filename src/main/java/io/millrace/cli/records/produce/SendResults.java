package io.millrace.cli.records.produce;

import com.google.common.collect.Range;
import com.google.common.collect.TreeRangeSet;
import io.millrace.cli.terminal.DisplayFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which records of the input are stored, and therefore where to continue. Records go to different partitions, so some can be
 * stored after an earlier one has failed. It takes the results in input order. Sending stops at the first failure, so the {@link
 * SendWindow} bounds the gaps. Not thread-safe.
 */
final class SendResults {
    private static final int MAX_PRINTED_RANGES = 30;

    private final Optional<LineRanges> selected;
    private final List<Range<Long>> gaps = new ArrayList<>();
    private long stored;
    private long inDoubt;

    /** The line after the last stored record. */
    private long nextLine = 1;

    private boolean isInGap;

    /** @param selected the value of {@code --lines} */
    SendResults(Optional<LineRanges> selected) {
        this.selected = selected;
    }

    void addStored(long line) {
        if (isInGap) {
            gaps.add(Range.closedOpen(nextLine, line));
            isInGap = false;
        }
        nextLine = line + 1;
        stored++;
    }

    /** @param mayBeStored whether the record was sent, and no broker has rejected it */
    void addMissing(long line, boolean mayBeStored) {
        if (!isInGap) {
            nextLine = line;
            isInGap = true;
        }
        inDoubt += mayBeStored ? 1 : 0;
    }

    long stored() {
        return stored;
    }

    /** States what was produced, and how to produce the rest. */
    String summary() {
        TreeRangeSet<Long> unconfirmed = TreeRangeSet.create(gaps);
        unconfirmed.add(Range.atLeast(nextLine));
        LineRanges all = new LineRanges(unconfirmed);
        LineRanges rest = selected.map(all::intersection).orElse(all);
        String produced = "Produced " + DisplayFormat.count(stored, "record") + ".";
        if (stored + inDoubt == 0 || rest.isEmpty()) {
            return stored == 0 ? "Nothing was produced." : produced;
        }
        return produced + " Continue at line " + rest.first()
                + (gaps.isEmpty() ? "" : ", without the later lines that are stored")
                + ": run the command on the same input with --lines " + argument(rest) + " to produce the rest."
                + (inDoubt == 0
                        ? ""
                        : " That repeats " + DisplayFormat.count(inDoubt, "unacknowledged record")
                                + ", which the broker may have stored.");
    }

    /** Keyed records for one failed partition can leave thousands of gaps. */
    private static String argument(LineRanges lines) {
        if (lines.rangeCount() <= MAX_PRINTED_RANGES) {
            return lines.toString();
        }
        try {
            return "\"$(cat '" + Files.writeString(Files.createTempFile("millrace-lines-", ".txt"), lines.toString())
                    + "')\"";
        } catch (IOException noTemporaryDirectory) {
            return lines.toString();
        }
    }
}
