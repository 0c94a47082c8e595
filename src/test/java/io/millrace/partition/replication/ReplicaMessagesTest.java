package io.millrace.partition.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.replication.ReplicaMessages.MalformedMessageException;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class ReplicaMessagesTest {
    private static final PartitionId KEY = new PartitionId(new TopicId(1, 2), 3);
    private static final FetchPoint POINT = new FetchPoint(4, 5, 3);
    private static final PartitionFetch FETCH = new PartitionFetch(KEY, POINT, 5, 4, 2, true);

    @Test
    void requestsComeOutAsTheyWentIn() throws MalformedMessageException {
        ReplicaFetchRequest request =
                new ReplicaFetchRequest(2, 9, 77, 1, 1 << 18, 250, List.of(FETCH, PartitionFetch.removal(KEY)));

        ReplicaFetchRequest decoded = ReplicaMessages.decodeRequest(ReplicaMessages.encode(request));

        assertThat(decoded).isEqualTo(request);
    }

    @Test
    void repliesComeOutAsTheyWentIn() throws MalformedMessageException {
        List<Optional<LeaderFetchResult>> answers = List.of(
                Optional.of(new LeaderFetchResult.Records(POINT, 5, 1, ByteBuffer.wrap(new byte[] {1, 2, 3}), 7)),
                Optional.of(new LeaderFetchResult.Diverging(POINT, 2, 3)),
                Optional.empty(),
                Optional.of(new LeaderFetchResult.OutOfRange(POINT, 8, 9)));

        Optional<List<PartitionFetchResponse>> decoded = ReplicaMessages.decodeResponse(reply(answers));

        assertThat(decoded.orElseThrow())
                .extracting(PartitionFetchResponse::result)
                .containsExactlyElementsOf(answers);
        assertThat(decoded.orElseThrow())
                .extracting(PartitionFetchResponse::fullyReplicatedOffset)
                .containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void tellsThatASessionIsUnknown() throws MalformedMessageException {
        assertThat(ReplicaMessages.decodeResponse(ReplicaMessages.unknownSession()))
                .isEmpty();
    }

    @Test
    void refusesAnotherVersion() {
        ByteBuffer reply = ReplicaMessages.unknownSession().put(0, (byte) 9);

        assertThatThrownBy(() -> ReplicaMessages.decodeResponse(reply))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("version 9");
    }

    /** Damage is refused or read as something else, but costs neither another exception nor memory beyond the message. */
    @RepeatedTest(200)
    void damagedMessagesAreRefused(RepetitionInfo repetition) {
        Random random = Seeds.random("damagedMessagesAreRefused", repetition.getCurrentRepetition());
        ByteBuffer request = ReplicaMessages.encode(
                new ReplicaFetchRequest(2, 9, 77, 1, 1 << 18, 250, List.of(FETCH, FETCH, FETCH)));
        ByteBuffer reply = reply(List.of(
                Optional.of(new LeaderFetchResult.Records(POINT, 5, 1, ByteBuffer.allocate(20))), Optional.empty()));

        damage(request, random);
        damage(reply, random);

        try {
            ReplicaMessages.decodeRequest(request);
            ReplicaMessages.decodeResponse(reply);
        } catch (MalformedMessageException refused) {
            assertThat(refused).hasMessageMatching("(?s).+");
        }
    }

    private static void damage(ByteBuffer message, Random random) {
        message.limit(1 + random.nextInt(message.limit()));
        for (int i = 0; i < 4; i++) {
            message.put(random.nextInt(message.limit()), (byte) random.nextInt(256));
        }
        message.put(0, ReplicaMessages.VERSION);
    }

    private static ByteBuffer reply(List<Optional<LeaderFetchResult>> answers) {
        ByteBuffer out = ReplicaMessages.beginResponse(1_000);
        for (Optional<LeaderFetchResult> answer : answers) {
            ReplicaMessages.put(out, FETCH, answer.map(ReplicaMessagesTest::copy));
        }
        ReplicaMessages.putOffsets(out, answers, answers::indexOf, ReplicaMessagesTest::watermarkOf);
        return ReplicaMessages.finish(out, answers.size());
    }

    static long watermarkOf(Optional<LeaderFetchResult> result) {
        return result.orElse(null) instanceof LeaderFetchResult.Records records ? records.tombstoneWatermark() : 0;
    }

    /** Encoding uses up the buffer of records, which the test compares later. */
    private static LeaderFetchResult copy(LeaderFetchResult answer) {
        return answer instanceof LeaderFetchResult.Records records
                ? new LeaderFetchResult.Records(
                        records.point(),
                        records.highWatermark(),
                        records.logStartOffset(),
                        records.records().duplicate())
                : answer;
    }
}
