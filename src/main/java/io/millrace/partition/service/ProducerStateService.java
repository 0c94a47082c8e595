package io.millrace.partition.service;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.List;

/** Describes the producer state of this broker's replicas, whether leaders or followers (KIP-664). */
public interface ProducerStateService {
    /** Returns every producer that a partition tracks, with its open transaction. */
    Future<Outcome<List<ActiveProducer>>> activeProducers(PartitionRef partition);
}
