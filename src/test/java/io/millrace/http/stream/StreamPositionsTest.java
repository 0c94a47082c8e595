package io.millrace.http.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.http.stream.EventPositions.Checkpoint;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamPositionsTest {
    private static final TopicId TOPIC = new TopicId(1, 2);

    private final ManualClock clock = new ManualClock(0);
    private final Store store = new Store();
    private final StreamPositions positions = new StreamPositions(TOPIC, store, clock);

    static final class Store implements CheckpointStore {
        final List<String> records = new ArrayList<>();
        boolean failing;
        int firstRetained;
        int reads;

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public Future<Optional<Checkpoint>> write(TopicId topicId, EventPositions written) {
            records.add(written.text());
            return Future.succeededFuture(
                    failing ? Optional.empty() : Optional.of(new Checkpoint(records.size() - 1, -1)));
        }

        @Override
        public Future<Optional<EventPositions>> read(TopicId topicId, Checkpoint checkpoint) {
            reads++;
            return Future.succeededFuture(
                    checkpoint.offset() < firstRetained
                            ? Optional.empty()
                            : EventPositions.parse(records.get((int) checkpoint.offset())));
        }
    }

    private String id() {
        return positions.forEventId().result().text();
    }

    private Optional<Map<Integer, Long>> resolve(String id) {
        store.reads = 0;
        return Optional.ofNullable(
                store.resolve(TOPIC, EventPositions.parse(id).orElseThrow()).result());
    }

    private Map<Integer, Long> assign(int partitions) {
        Map<Integer, Long> offsets = new HashMap<>();
        IntStream.range(0, partitions).forEach(partition -> offsets.put(partition, 1_000_000_000L * partition));
        positions.assign(offsets);
        return offsets;
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 1_000, 10_000})
    void everyIdIsShortAndStandsForAllPositions(int partitions) {
        Random random = new Random(partitions);
        Map<Integer, Long> model = assign(partitions);

        for (int event = 0; event < 5_000; event++) {
            int partition = random.nextInt(partitions);
            positions.move(partition, model.merge(partition, 1L + random.nextInt(1_000), Long::sum));
            String id = id();

            assertThat(id).hasSizeLessThan(1_024);
            if (event % 97 == 0) {
                assertThat(resolve(id)).contains(model);
                assertThat(store.reads).isLessThanOrEqualTo(StreamPositions.MAX_DEPTH);
            }
        }
    }

    @Test
    void listsFewPartitionsAsEarlierVersionsDo() {
        assign(2);

        assertThat(id()).isEqualTo("0:0,1:1000000000");
        assertThat(store.records).isEmpty();
    }

    @Test
    void listsAllPartitionsWhileCheckpointsFail() {
        Map<Integer, Long> model = assign(200);
        store.failing = true;

        assertThat(EventPositions.parse(id()).orElseThrow().offsets()).isEqualTo(model);
    }

    @Test
    void forgetsRevokedPartitions() {
        assign(300);
        id();

        Map<Integer, Long> model = assign(200);

        assertThat(resolve(id())).contains(model);
    }

    @Test
    void aNewIdOutlivesOldCheckpoints() {
        Map<Integer, Long> model = assign(200);
        String old = id();

        clock.advanceMs(StreamPositions.MAX_AGE_MS);
        store.firstRetained = store.records.size();

        assertThat(resolve(id())).contains(model);
        assertThat(resolve(old)).isEmpty();
    }
}
