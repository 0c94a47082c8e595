package io.millrace.feature.mirror.runtime;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts transactions that were open at the source when a mirror topic was promoted. Their coordinator is at the
 * source, so nothing else can end them, and they would block read_committed consumers forever. Has no state of its own.
 */
final class OpenTransactions {
    private static final Logger log = LoggerFactory.getLogger(OpenTransactions.class);

    /** In this version, markers carry the transaction's own producer epoch. */
    private static final short FIRST_TRANSACTION_VERSION = 0;

    private final int nodeId;
    private final HostedPartitions directory;
    private final TransactionMarkers markers;

    /** @param markers writes to the partitions that this broker leads */
    OpenTransactions(int nodeId, HostedPartitions directory, TransactionMarkers markers) {
        this.nodeId = nodeId;
        this.directory = directory;
        this.markers = markers;
    }

    /** Aborts the remaining ones in the partitions that this broker leads. Call it repeatedly until none are left. */
    Future<Void> abort(Context caller, ClusterImage image) {
        List<Future<Void>> all = new ArrayList<>();
        image.mirrors().topics().forEach((id, mirror) -> {
            MirrorLink link = image.mirrors().links().get(mirror.link());
            if (!mirror.mirroring() && link != null) {
                image.topic(id)
                        .ifPresent(topic -> topic.partitions().stream()
                                .filter(partition -> partition.leader() == nodeId)
                                .flatMap(partition -> directory.find(id, partition.partition()).stream())
                                .filter(hosted -> hosted.log().firstUnstable().isPresent())
                                .forEach(hosted -> all.add(abort(caller, hosted, link))));
            }
        });
        return Future.join(all).<Void>mapEmpty().otherwiseEmpty();
    }

    private Future<Void> abort(Context caller, HostedPartition hosted, MirrorLink link) {
        return hosted.activeProducers(caller).compose(outcome -> {
            List<Future<?>> written = new ArrayList<>();
            if (outcome instanceof Outcome.Done<List<ActiveProducer>> producers) {
                for (ActiveProducer producer : producers.value()) {
                    if (producer.transactionFirstOffset() >= 0 && beganAtSource(hosted, producer, link)) {
                        log.info(
                                "{}: aborting the transaction of producer {}, which was open at the source from offset {}",
                                hosted.topicPartition(),
                                producer.producerId(),
                                producer.transactionFirstOffset());
                        written.add(markers.write(new TransactionMarker(
                                producer.producerId(),
                                producer.producerEpoch(),
                                Math.max(0, producer.coordinatorEpoch()),
                                false,
                                FIRST_TRANSACTION_VERSION,
                                List.of(hosted.topicPartition()))));
                    }
                }
            }
            return Future.join(written).mapEmpty();
        });
    }

    /** The producer ID alone does not show it: this cluster may have issued IDs from the source's range before the link existed. */
    private static boolean beganAtSource(HostedPartition hosted, ActiveProducer producer, MirrorLink link) {
        return hosted.log()
                .epochOf(producer.transactionFirstOffset())
                .map(epoch ->
                        epoch <= MirrorTopic.lastMirroredEpoch(hosted.snapshot().leaderEpoch()))
                .orElseGet(() -> !isOwn(producer.producerId(), link));
    }

    /** Such a transaction is ended by its coordinator in this cluster. */
    private static boolean isOwn(long producerId, MirrorLink link) {
        return producerId >= link.firstProducerId()
                && producerId < link.firstProducerId() + MirrorLink.PRODUCER_ID_RANGE_SIZE;
    }
}
