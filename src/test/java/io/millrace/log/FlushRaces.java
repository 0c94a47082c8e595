package io.millrace.log;

import static io.millrace.log.LogFixture.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.interleaving.Race;
import io.millrace.interleaving.Race.Scenario;
import io.millrace.log.file.FileOpener;
import io.millrace.log.wal.WalControl;
import io.millrace.log.wal.WalEntry;
import io.millrace.log.wal.WalQueueRaces;
import io.millrace.log.wal.WriteAheadLog;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * A flush thread against the owner of the log and the maintenance of the WAL. The power fails afterwards, and the last
 * record must be the last one that was flushed and not truncated.
 */
public final class FlushRaces {
    private static final int FLUSHED = 50;
    private static final int REPLACEMENT = 60;

    /** The smallest WAL file holds this many frames. */
    private static final int FRAMES_PER_FILE = 15;

    private interface Rival {
        void run(RacingLog log, WriteAheadLog wal) throws Exception;
    }

    private FlushRaces() {}

    public static List<Scenario> all() {
        return List.of(
                walRace("a checkpoint", FRAMES_PER_FILE, FLUSHED, (log, wal) -> WalControl.checkpoint(wal)),
                walRace("the close of the WAL", 1, FLUSHED, (log, wal) -> wal.close()),
                walRace("truncation", 1, REPLACEMENT, (log, wal) -> {
                    log.log().truncation().truncateTo(log.log().logEnd().offset() - 1, TestFiles.BY_LEADER);
                    log.append("e", REPLACEMENT);
                    log.flush();
                }),
                walRace("a write of the tail", 1, FLUSHED, (log, wal) -> evictTail(wal)),
                new Scenario("append and fetch during a write of the tail", FlushRaces::tailRace),
                WalQueueRaces.threeOwners(),
                new Scenario("fsync during retention", FlushRaces::fsyncDuringRetention));
    }

    private static Scenario walRace(String name, int earlierFrames, int survivor, Rival rival) {
        return new Scenario("WAL append during " + name, () -> {
            RacingLog log = new RacingLog(100);
            WriteAheadLog wal = startWal(log, earlierFrames);
            log.append("d", FLUSHED);
            FlushTicket ticket = log.log().prepareFlush();
            WalEntry entry = Objects.requireNonNull(ticket.walEntry());
            long count = log.log().logEnd().offset();
            Race.Task flush = () -> {
                wal.append(List.of(entry));
                if (!entry.isDurable()) {
                    ticket.fsync();
                }
            };
            return new Race(List.of(flush, () -> rival.run(log, wal)), () -> assertRecovers(log, count, survivor));
        });
    }

    private static WriteAheadLog startWal(RacingLog log, int frames) throws IOException {
        WriteAheadLog wal = new WriteAheadLog(
                log.root, 0, FileOpener.SYSTEM, log.clock, log.environment().background(), inUse -> {});
        log.environment().writeAheadLogs().add(log.root, wal);
        WalControl.start(wal);
        for (int flush = 0; flush <= frames; flush++) { // The first one fsyncs the segment.
            log.append("d", 10 + flush);
            assertThat(WalFixture.flush(log.log()))
                    .as("flush %d uses the WAL", flush)
                    .isEqualTo(flush > 0);
            wal.maintain();
        }
        return wal;
    }

    /** The first pass writes, and the second evicts even what is not flushed. */
    private static void evictTail(WriteAheadLog wal) {
        wal.tails().limitTo(2 << 10);
        wal.tails().writeBehind();
        wal.tails().writeBehind();
    }

    private static Race tailRace() throws IOException {
        RacingLog log = new RacingLog(100);
        WriteAheadLog wal = startWal(log, 2);
        LogPosition end = log.log().logEnd();
        Race.Task owner = () -> {
            log.append("d", FLUSHED);
            log.flush();
        };
        Race.Task fetch = () -> assertThat(log.fetch(7, end)).isEqualTo("offsets 7 8 9");
        return new Race(List.of(owner, fetch, () -> evictTail(wal)), () -> {
            wal.close();
            assertRecovers(log, end.offset() + 1, FLUSHED);
        });
    }

    /** The flush covers two segments, of which retention deletes the first. */
    private static Race fsyncDuringRetention() throws IOException {
        RacingLog log = new RacingLog(100);
        log.append("d", 10);
        log.roll();
        log.append("d", FLUSHED);
        FlushTicket ticket = log.log().prepareFlush();
        long count = log.log().logEnd().offset();
        Race.Task retention = () -> {
            log.log().trimmer().advanceLogStart(count - 1);
            log.deleteSegments();
            log.removeDeletedFiles();
        };
        return new Race(List.of(ticket::fsync, retention), () -> assertRecovers(log, count, FLUSHED));
    }

    private static void assertRecovers(RacingLog log, long endOffset, int lastTimestamp) throws IOException {
        log.losePower();
        assertThat(log.log().logEnd().offset()).as("log end offset").isEqualTo(endOffset);
        assertThat(log.log().lookup().maxTimestamp().orElseThrow().timestampMs() - START_MS)
                .as("the timestamp of the last record")
                .isEqualTo(lastTimestamp);
    }
}
