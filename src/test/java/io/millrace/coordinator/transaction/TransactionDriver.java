package io.millrace.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.common.file.HeapPages;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.TestHeap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A coordinator of transactions that is run by hand. Owned by one test. */
final class TransactionDriver extends CoordinatorDriver<TransactionEvent, TransactionCoordinator> {
    static final TransactionSettings SETTINGS = new TransactionSettings(900_000, 604_800_000, 3_600_000, 200);

    private static final TransactionEventCodec CODEC = new TransactionEventCodec();

    private long freshProducerId = 1_000;

    TransactionDriver() {
        this(TestHeap.unlimited());
    }

    TransactionDriver(CoordinatorHeap heap) {
        this(heap, new TransactionSpill(new HeapPages(TransactionSpill.PAGE_LONGS), 1));
    }

    TransactionDriver(CoordinatorHeap heap, TransactionSpill spill) {
        super(() -> new TransactionCoordinator(SETTINGS, heap, spill), TransactionDriver::throughTheLog);
    }

    /** The durable state of a coordinator, on the heap and on disk. */
    static Map<String, Transaction> stateOf(TransactionCoordinator coordinator) {
        Map<String, Transaction> state = new HashMap<>();
        Consumer<TransactionEntry> add =
                entry -> assertThat(state.put(entry.id(), entry.transaction())).isNull();
        coordinator.transactions().open().forEach(add);
        coordinator.transactions().idle().forEach(entries -> entries.forEach(add));
        return state;
    }

    private static TransactionEvent throughTheLog(TransactionEvent event) {
        EncodedEvent encoded = CODEC.encode(event);
        return CODEC.decode(encoded.key(), encoded.value()).orElseThrow();
    }

    // ---- requests as clients make them

    Pending<InitProducer.Reply> init(String id, int timeoutMs) {
        return send(new InitProducer(id, timeoutMs, Optional.empty(), freshProducerId++));
    }

    Pending<InitProducer.Reply> renew(String id, ProducerIdentity producer) {
        return send(new InitProducer(id, 60_000, Optional.of(producer), freshProducerId++));
    }

    Pending<AddPartitions.Reply> add(String id, ProducerIdentity producer, int version, TopicPartition... partitions) {
        return send(new AddPartitions(id, producer, List.of(partitions), version, false));
    }

    Pending<AddPartitions.Reply> verify(String id, ProducerIdentity producer, TopicPartition... partitions) {
        return send(new AddPartitions(id, producer, List.of(partitions), 0, true));
    }

    Pending<EndTransaction.Reply> end(String id, ProducerIdentity producer, boolean commit, int version) {
        return send(new EndTransaction(id, producer, commit, version, OptionalLong.empty(), topic -> false));
    }

    Transaction describe(String id) {
        return send(new DescribeTransaction(id)).reply().transaction();
    }

    // ---- what happens around it

    /** Says that every marker that was asked for is written. */
    void writeMarkers() {
        for (Effect effect : takeEffects()) {
            WriteMarkers markers = (WriteMarkers) effect;
            send(new MarkersWritten(markers.transactionalId(), markers.producer()))
                    .reply();
        }
    }

    List<Effect> takeEffects() {
        List<Effect> taken = List.copyOf(effects());
        effects().clear();
        return taken;
    }

    long nextFreshProducerId() {
        return freshProducerId++;
    }
}
