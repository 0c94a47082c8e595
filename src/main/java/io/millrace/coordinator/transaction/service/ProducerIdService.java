package io.millrace.coordinator.transaction.service;

import io.millrace.common.Outcome;
import io.vertx.core.Future;

/** Allocates IDs for idempotent producers. */
public interface ProducerIdService {
    /** A fresh id with epoch 0; never handed out twice in the life of the cluster, restarts included. */
    Future<Outcome<ProducerIdentity>> next();

    /** A producer id and its epoch. Immutable. */
    record ProducerIdentity(long producerId, short producerEpoch) {}
}
