package io.millrace.log;

import static io.millrace.log.LogFixture.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TimestampOffset;
import io.millrace.interleaving.Race;
import io.millrace.interleaving.Race.Scenario;
import io.millrace.testkit.TestFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Readers of a log against its owner. A reader must get a result that it could also get between two of the owner's steps.
 * Afterwards it must get the final result, the log must not count as corrupt, and closing it must close all files.
 */
public final class LogRaces {
    private static final int MANY_FILES = 100;
    private static final String NOT_FOUND = "not found";
    private static final String CLOSED = "UNKNOWN_TOPIC_OR_PARTITION";

    private interface Step {
        void run(RacingLog log) throws Exception;
    }

    private interface Reader {
        String read(RacingLog log) throws Exception;
    }

    /** What the owner does before the race, and during it. */
    private record Owner(String name, int maxOpenFiles, Step before, List<Step> steps) {}

    private static final Owner ROLL =
            new Owner("roll", MANY_FILES, log -> {}, List.of(RacingLog::roll, log -> log.append("d", 10)));

    private static final Owner RETENTION = new Owner(
            "retention",
            MANY_FILES,
            RacingLog::restart,
            List.of(
                    log -> log.log().trimmer().advanceLogStart(4),
                    RacingLog::deleteSegments,
                    RacingLog::removeDeletedFiles));

    /** With one open file, every reader has to open its segment. */
    private static final Owner COMPACTION = new Owner(
            "compaction", 1, RacingLog::compact, List.of(RacingLog::installCompacted, RacingLog::removeDeletedFiles));

    private static final Owner TRUNCATION = new Owner(
            "truncation",
            MANY_FILES,
            log -> {
                log.log().trimmer().advanceLogStart(4);
                log.deleteSegments();
                log.roll();
                log.append("d", 7);
            },
            List.of(log -> log.log().truncation().truncateTo(6, TestFiles.BY_LEADER)));

    private static final Owner CLOSE = new Owner(
            "close", MANY_FILES, RacingLog::restart, List.of(log -> log.log().closeWithoutFlush()));

    private LogRaces() {}

    public static List<Scenario> all() {
        Reader fetchFirst = log -> log.fetch(0, log.bound);
        Reader fetchLast = log -> log.fetch(5, log.bound);
        Reader maxTimestamp = log -> offsetOf(log.log().lookup().maxTimestamp());
        return List.of(
                race("fetch", fetchLast, ROLL),
                race("fetch", fetchFirst, RETENTION),
                race("fetch", fetchFirst, COMPACTION),
                race("fetch", fetchLast, TRUNCATION),
                race("fetch", orClosed(fetchFirst), CLOSE),
                race("fetch", fetchFirst, alongside("the eviction of open files", 1, log -> log.fetch(3, log.bound))),
                race("timestamp lookup", lookUp(10), ROLL),
                race("timestamp lookup", lookUp(1), RETENTION),
                race("timestamp lookup", lookUp(5), COMPACTION),
                race("timestamp lookup", lookUp(5), TRUNCATION),
                race("timestamp lookup", orClosed(lookUp(1)), CLOSE),
                race("timestamp lookup", lookUp(1), alongside("an index check", MANY_FILES, fetchFirst)),
                race("max timestamp", maxTimestamp, RETENTION),
                race("max timestamp", maxTimestamp, COMPACTION));
    }

    private static Owner alongside(String name, int maxOpenFiles, Reader other) {
        return new Owner(name, maxOpenFiles, RacingLog::restart, List.of(other::read));
    }

    private static Reader lookUp(int timestamp) {
        return log -> offsetOf(log.log().lookup().offsetForTimestamp(START_MS + timestamp));
    }

    /** Every lookup has a record to find at the end. */
    private static String offsetOf(Optional<TimestampOffset> found) {
        return found.map(record -> "offset " + record.offset()).orElse(NOT_FOUND);
    }

    /** Clients retry both errors. */
    private static Reader orClosed(Reader reader) {
        return log -> {
            try {
                return reader.read(log);
            } catch (SegmentDeletedException closed) {
                return CLOSED;
            }
        };
    }

    private static Scenario race(String name, Reader reader, Owner owner) {
        List<String> sequential = new ArrayList<>();
        return new Scenario(name + " during " + owner.name(), () -> {
            if (sequential.isEmpty()) {
                sequential.addAll(resultsBetweenSteps(reader, owner));
            }
            RacingLog log = prepare(owner, 0);
            String[] result = new String[1];
            Race.Task steps = () -> {
                for (Step step : owner.steps()) {
                    step.run(log);
                }
            };
            return new Race(List.of(() -> result[0] = reader.read(log), steps), () -> {
                assertThat(result[0]).isIn(sequential);
                assertThat(reader.read(log)).isEqualTo(sequential.get(sequential.size() - 1));
                assertThat(log.log().corruption().first()).isEmpty();
                log.log().close();
                assertThat(log.environment().files().openCount())
                        .as("open files")
                        .isZero();
            });
        });
    }

    private static List<String> resultsBetweenSteps(Reader reader, Owner owner) throws Exception {
        List<String> results = new ArrayList<>();
        for (int steps = 0; steps <= owner.steps().size(); steps++) {
            results.add(reader.read(prepare(owner, steps)));
        }
        assertThat(results).last().isNotEqualTo(NOT_FOUND);
        return results;
    }

    private static RacingLog prepare(Owner owner, int steps) throws Exception {
        RacingLog log = new RacingLog(owner.maxOpenFiles());
        owner.before().run(log);
        for (Step step : owner.steps().subList(0, steps)) {
            step.run(log);
        }
        return log;
    }
}
