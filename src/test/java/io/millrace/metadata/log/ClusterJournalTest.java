package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.controller.Changes;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal of a node of a cluster: stamps, promises, histories of others. */
class ClusterJournalTest {
    private static final Set<Integer> VOTERS = Set.of(1, 2, 3);

    private final Path dir;

    ClusterJournalTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @RepeatedTest(10)
    void reopenedJournalEqualsTheLiveOneAcrossCommitsPromisesInstallsAndCompactions(RepetitionInfo repetition)
            throws IOException {
        long seed = repetition.getCurrentRepetition();
        Random random = new Random(seed);
        Changes changes = new Changes(random);
        FileMetadataLog journal = FileMetadataLog.open(dir, MetadataLogState.EMPTY.state(), 1_000);
        int compactions = 0;
        long lastSize = 0;

        for (int step = 0; step < 200; step++) {
            MetadataLogState before = journal.tail();
            switch (random.nextInt(10)) {
                case 0 -> journal.recordVote(journal.votedTerm() + 1);
                case 1 -> journal.installSnapshot(before.with(entry(before, List.of(), 1)));
                case 2 -> {
                    Entry first = entry(before, changes.nextCommit(before.state()), 0);
                    journal.appendAtomically(List.of(first, entry(before.with(first), List.of(), 1)));
                }
                default -> journal.append(entry(before, changes.nextCommit(before.state()), random.nextInt(2)));
            }
            MetadataLogState tail = journal.tail();
            assertThat(journal.entriesAfter(before.last()))
                    .as("seed %d step %d", seed, step)
                    .satisfiesAnyOf(
                            entries -> assertThat(entries).isEmpty(),
                            entries -> assertThat(before.withAll(List.copyOf(entries)))
                                    .isEqualTo(tail));
            compactions += Files.size(dir.resolve(FileMetadataLog.FILE_NAME)) < lastSize ? 1 : 0;
            lastSize = Files.size(dir.resolve(FileMetadataLog.FILE_NAME));
            if (random.nextInt(10) == 0) {
                MetadataLogState live = journal.tail();
                long promised = journal.votedTerm();
                journal.close();
                journal = FileMetadataLog.open(dir, MetadataLogState.EMPTY.state(), 1_000);
                assertThat(journal.tail()).as("seed %d step %d", seed, step).isEqualTo(live);
                assertThat(journal.votedTerm()).isEqualTo(promised);
            }
        }

        journal.close();
        assertThat(compactions).as("seed %d", seed).isPositive();
    }

    @Test
    void entriesAreRetainedAcrossARestartAndACompactionButNotAcrossASnapshot() throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (FileMetadataLog log = FileMetadataLog.open(dir)) {
            for (int next = 1; next <= 20; next++) {
                entries.add(entry(log.tail(), claim(next), 0));
                log.append(entries.get(next - 1));
            }
        }

        try (FileMetadataLog log = FileMetadataLog.open(dir, MetadataLogState.EMPTY.state(), 1_000)) {
            long size = Files.size(dir.resolve(FileMetadataLog.FILE_NAME));
            log.recordVote(1);
            EntryId fifth = entries.get(4).id();

            assertThat(Files.size(dir.resolve(FileMetadataLog.FILE_NAME))).isLessThan(Math.min(size, 1_000));
            assertThat(log.entriesAfter(fifth)).isEqualTo(entries.subList(5, 20));
            assertThat(log.entriesAfter(new EntryId(fifth.term(), fifth.version(), 3, 0)))
                    .isEmpty();
            log.installSnapshot(log.tail().with(entry(log.tail(), List.of(), 1)));
            assertThat(log.entriesAfter(fifth)).isEmpty();
        }
    }

    @Test
    void aStandaloneJournalIsThatOfAClustersFirstNodeAndNotOneOfAStandaloneNodeAnyMore() throws IOException {
        try (StandaloneClusterStore standalone = StandaloneClusterStore.open(dir, 1)) {
            standalone.commit(claim(5), 0);
        }

        try (FileMetadataLog first = FileMetadataLog.open(dir)) {
            assertThat(first.tail().isEmpty()).isFalse();
            assertThat(first.tail().state().nextProducerId()).isEqualTo(5);
            first.append(entry(first.tail(), claim(6), 1));
        }

        assertThatThrownBy(() -> StandaloneClusterStore.open(dir, 1)).hasMessageContaining("with --cluster");
    }

    @Test
    void aSecondProcessIsKeptAway() throws IOException {
        try (FileMetadataLog first = FileMetadataLog.open(dir)) {
            assertThatThrownBy(() -> FileMetadataLog.open(dir)).hasMessageContaining("in use by another process");
            first.recordVote(1);
        }
    }

    @Test
    void aVersionThatTheClusterHasLeftBehindIsTold() throws IOException {
        try (FileMetadataLog journal = FileMetadataLog.open(dir)) {
            journal.append(entry(journal.tail(), List.of(new FeatureLevelRaised(ChangeKind.HIGHEST + 1)), 1));
        }

        assertThatThrownBy(() -> FileMetadataLog.open(dir))
                .hasMessageContaining("is at feature level " + (ChangeKind.HIGHEST + 1))
                .hasMessageContaining("run that version instead");
    }

    @RepeatedTest(5)
    void messagesAndRegisterValuesComeBackAsTheyWere(RepetitionInfo repetition) throws IOException {
        Random random = new Random(repetition.getCurrentRepetition());
        Changes changes = new Changes(random);
        MetadataLogState journal = MetadataLogState.EMPTY;
        for (int commit = 0; commit < 30; commit++) {
            journal = journal.with(entry(journal, changes.nextCommit(journal.state()), 1));
        }
        Entry last = entry(journal, changes.nextCommit(journal.state()), 1);
        List<Message> messages = List.of(
                new Message.AppendRequest(last),
                new Message.AppendResponse(last.id()),
                new Message.Rejected(7),
                new Message.VoteRequest(8),
                new Message.VoteResponse(8, last.base(), VOTERS, "cluster", true),
                new Message.FetchSnapshot(),
                new Message.Snapshot(journal, journal.last(), List.of(journal.last(), last.id())),
                new Message.CommitNotice(last.id(), 9),
                new Message.PreVoteRequest(),
                new Message.PreVoteResponse(9, new Message.VoteResponse(0, last.base(), VOTERS, "cluster", true)),
                new Message.Heartbeat(8, 3, last.id()),
                new Message.HeartbeatResponse(8, 3, last.id()),
                new Message.BootstrapRequest(11),
                new Message.BootstrapResponse(11, new Message.Snapshot(journal, journal.last(), List.of())),
                new Message.Propose(last, true),
                new Message.Resigned(9));

        for (Message message : messages) {
            assertThat(QuorumCodec.decodeMessage(QuorumCodec.encode(message))).isEqualTo(message);
        }
    }

    private static Entry entry(MetadataLogState behind, List<MetadataChange> changes, int raise) {
        EntryId base = behind.last();
        long term = base.term() + raise;
        EntryId entryId = new EntryId(Math.max(1, term), base.version() + 1, 2, base.version());
        return new Entry(entryId, base, base.equals(EntryId.NONE) ? VOTERS : behind.voters(), changes);
    }

    private static List<MetadataChange> claim(long next) {
        return List.of(new ProducerIdsAllocated(next));
    }
}
