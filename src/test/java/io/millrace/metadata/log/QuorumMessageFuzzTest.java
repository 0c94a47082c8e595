package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fuzz.FuzzTarget;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A quorum message is either rejected with an {@link IOException}, or can be written and read again. */
class QuorumMessageFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() throws IOException {
        EntryId id = new EntryId(1, 1, 1, 1);
        Set<Integer> voters = Set.of(1, 2, 3);
        Entry all = new Entry(id, EntryId.NONE, voters, MetadataChangeCoverageTest.HISTORY);
        Message.SnapshotHeader header =
                new Message.SnapshotHeader(5, 99, id, voters, id, List.of(id), OptionalLong.of(3));
        List<Message> messages = new ArrayList<>(List.of(
                new Message.Entries(List.of(all), id),
                new Message.BootstrapResponse(
                        7, new Message.Snapshot(MetadataLogState.EMPTY.with(all), id, List.of(id))),
                new Message.SnapshotChunk(header, 0, all.changes().subList(0, 5)),
                new Message.PreVoteResponse(2, new Message.VoteResponse(1, id, voters, "cluster", true)),
                new Message.Heartbeat(1, 2, id),
                new Message.FetchEntries(id)));
        for (MetadataChange change : all.changes()) {
            messages.add(new Message.AppendRequest(new Entry(id, EntryId.NONE, voters, List.of(change))));
        }
        List<byte[]> seeds = new ArrayList<>();
        for (Message message : messages) {
            seeds.add(QuorumCodec.encode(message));
        }
        return seeds;
    }

    @Override
    protected boolean check(byte[] input) throws Exception {
        Optional<Message> message = allocatingAtMost((1 << 20) + 1_024L * input.length, () -> decode(input));

        if (message.isPresent()) {
            assertThat(QuorumCodec.decodeMessage(QuorumCodec.encode(message.get())))
                    .isEqualTo(message.get());
        }
        return message.isPresent();
    }

    /** Among these is a controller election with epoch 0, which a snapshot cannot represent. */
    @Test
    void rejectsOrPreservesASnapshotWithAnyByteCleared() throws Exception {
        byte[] snapshot = seeds().get(1);
        int accepted = 0;

        for (int position = 0; position < snapshot.length; position++) {
            byte[] input = snapshot.clone();
            input[position] = 0;
            accepted += snapshot[position] != 0 && check(input) ? 1 : 0;
        }

        assertThat(accepted).isPositive();
    }

    private static Optional<Message> decode(byte[] input) {
        try {
            return Optional.of(QuorumCodec.decodeMessage(input));
        } catch (IOException rejected) {
            return Optional.empty();
        }
    }
}
