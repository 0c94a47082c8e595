package io.millrace.metadata.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.QuorumCodec;
import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Message.Entries;
import io.millrace.metadata.quorum.Message.FetchSnapshot;
import io.millrace.metadata.quorum.Message.SnapshotChunk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is transferred to a lagging node, with real log files and encoded messages. */
class CatchUpTest {
    private static final int SOURCE = 1;
    private static final int LAGGING = 2;

    private final FileMetadataLog source;
    private final FileMetadataLog lagging;
    private final Deque<Delivery> inFlight = new ArrayDeque<>();
    private final List<Message> received = new ArrayList<>();
    private final List<Integer> receivedBytes = new ArrayList<>();

    private record Delivery(int to, Message message) {}

    CatchUpTest(@TempDir Path dir) throws IOException {
        source = FileMetadataLog.open(dir.resolve("source"));
        lagging = FileMetadataLog.open(dir.resolve("lagging"));
    }

    @AfterEach
    void close() throws IOException {
        source.close();
        lagging.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void aNodeThatMissedCommitsReceivesOnlyThoseWhateverTheSizeOfTheState(int partitions) throws IOException {
        lagging.append(createTopic(1, partitions));
        List<Entry> missed = List.of(createTopic(1, 1), createTopic(2, 1));

        catchUp();

        assertThat(received).containsExactly(new Entries(missed, EntryId.NONE));
        assertThat(receivedBytes.get(0)).isLessThan(1_000);
    }

    @Test
    void aNodeThatHasVotedSinceReceivesTheEntriesOfEarlierTermsWithThoseOfTheNewOne() throws IOException {
        lagging.append(createTopic(1, 1));
        lagging.recordVote(2);
        List<Entry> missed = List.of(createTopic(1, 1), createTopic(2, 1));

        catchUp();

        assertThat(received).containsExactly(new Entries(missed, EntryId.NONE));
        assertThat(lagging.entriesAfter(missed.get(0).base())).isEqualTo(missed);
    }

    /** It would otherwise acknowledge an entry that the candidate it voted for does not know. */
    @Test
    void aNodeThatHasVotedSinceDoesNotAppendEntriesThatEndInAnEarlierTerm() throws IOException {
        Entry first = createTopic(1, 1);
        lagging.append(first);
        lagging.recordVote(2);
        Entry stale = createTopic(1, 1);

        node(LAGGING, lagging).onMessage(SOURCE, new Entries(List.of(stale), first.id()), 0);

        assertThat(lagging.tail().last()).isEqualTo(first.id());
        assertThat(inFlight).isEmpty();
    }

    @Test
    void beyondTheRetainedEntriesItReceivesASnapshotInBoundedChunks() throws IOException {
        lagging.append(createTopic(1, 1));
        createTopic(1, 45_001);
        createTopic(1, 45_001);

        catchUp();

        assertThat(received).hasSizeGreaterThan(8).hasOnlyElementsOfType(SnapshotChunk.class);
        assertThat(receivedBytes).allMatch(bytes -> bytes < SnapshotSender.MAX_CHUNK_BYTES + 4_096);
    }

    @Test
    void furtherSnapshotsWaitUntilATransferHasEndedOrExpired() throws IOException {
        createTopic(1, 20_000);
        QuorumNode node = node(SOURCE, source);
        int oneTooMany = LAGGING + SnapshotSender.MAX_TRANSFERS;

        for (int from = LAGGING; from <= oneTooMany; from++) {
            node.onMessage(from, new FetchSnapshot(), 0);
        }
        assertThat(inFlight).hasSize(SnapshotSender.MAX_TRANSFERS).noneMatch(sent -> sent.to() == oneTooMany);
        node.tick(SnapshotSender.IDLE_TIMEOUT_MS);
        node.onMessage(oneTooMany, new FetchSnapshot(), 0);

        assertThat(inFlight.getLast().to()).isEqualTo(oneTooMany);
    }

    /** Appends an entry to the source's log. */
    private Entry createTopic(long term, int partitions) throws IOException {
        EntryId base = source.tail().last();
        long version = base.version() + 1;
        List<Integer> replicas = List.of(1, 2, 3);
        TopicRegistration topic = new TopicRegistration(
                new TopicId(1, version),
                "topic-" + version,
                Map.of("retention.ms", "1"),
                IntStream.range(0, partitions)
                        .mapToObj(index -> new PartitionRegistration(index, 1, 0, 0, replicas, replicas))
                        .toList());
        Entry entry = new Entry(
                new EntryId(term, version, SOURCE, version),
                base,
                Set.copyOf(replicas),
                List.of(new MetadataChange.TopicCreated(topic)));
        source.append(entry);
        return entry;
    }

    private void catchUp() throws IOException {
        QuorumNode sourceNode = node(SOURCE, source);
        QuorumNode laggingNode = node(LAGGING, lagging);
        EntryId last = source.tail().last();
        laggingNode.onMessage(SOURCE, new CommitNotice(last, last.term()), 0);
        for (Delivery next = inFlight.poll(); next != null; next = inFlight.poll()) {
            byte[] bytes = QuorumCodec.encode(next.message());
            Message message = QuorumCodec.decodeMessage(bytes);
            assertThat(message).isEqualTo(next.message());
            if (next.to() == LAGGING) {
                received.add(message);
                receivedBytes.add(bytes.length);
                laggingNode.onMessage(SOURCE, message, 0);
            } else {
                sourceNode.onMessage(LAGGING, message, 0);
            }
        }
        assertThat(lagging.tail()).isEqualTo(source.tail());
    }

    /** Returns a node that sees no other members, and therefore starts no election. */
    private QuorumNode node(int id, MetadataLog log) throws IOException {
        QuorumNode.Environment environment = new QuorumNode.Environment() {
            @Override
            public void send(List<Integer> nodeIds, Message message) {
                nodeIds.forEach(to -> inFlight.add(new Delivery(to, message)));
            }

            @Override
            public long nowMs() {
                return 0;
            }

            @Override
            public void onCommit(ClusterState state) {}
        };
        QuorumNode node = new QuorumNode(id, present -> "", log, environment, new Random(id));
        node.tick(0);
        return node;
    }
}
