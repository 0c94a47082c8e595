package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TableEventCodec;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Moves a table to the name under which its topic was restored. The name selects the coordinator, so the new one first stores a copy of
 * the table's state, and then the old one releases its own. Both steps can be repeated. The files stay where they are. Immutable.
 */
public record TableMoves(ClusterView cluster, TableShards shards, PeerCalls peers) {
    static final PeerRequest<Adoption, Boolean> ADOPT = new PeerRequest<>("table-adopt") {};
    static final PeerRequest<TopicId, Found> FIND = new PeerRequest<>("table-find") {};
    private static final TableEventCodec CODEC = new TableEventCodec();
    private static final long TIMEOUT_MS = 10_000;

    record Entry(ByteBuffer key, ByteBuffer value) {}

    /** The state of a table, as the records of its coordinator. */
    record Adoption(String name, Entry head, List<Entry> contents) {}

    /** The names of a topic's tables in the shards that responded. */
    record Found(Set<Integer> shards, List<String> names) {}

    /** Starts serving the requests of all brokers. */
    public Future<Void> serve() {
        return peers.serve(ADOPT, this::adopt).compose(served -> peers.serve(FIND, this::findLocally));
    }

    /** Moves a table that this broker coordinates. After an error, it still has its old name. */
    Future<Outcome<Boolean>> move(TopicTable table, String newName) {
        Outcome<Integer> coordinator = shards.leader(newName)
                .map(Outcome::done)
                .orElseGet(() -> Outcome.refused(Reason.NOT_COORDINATOR, "Table " + newName + " has no coordinator."));
        Adoption adoption = new Adoption(
                newName,
                encode(new TableEvent.TopicSet(table.topic(), table.head().withName(newName))),
                table.contents().stream().map(TableMoves::encode).toList());
        String oldName = table.head().name();
        return peers.call(coordinator, ADOPT, adoption, TIMEOUT_MS)
                .compose(adopted -> adopted instanceof Outcome.Done<Boolean>
                        ? shards.submit(oldName, new TableCommand.Release(table.topic(), oldName))
                        : Future.succeededFuture(adopted));
    }

    private Future<Outcome<Boolean>> adopt(Adoption adoption) {
        TableEvent.TopicSet head = (TableEvent.TopicSet) decode(adoption.head());
        List<TableEvent> contents =
                adoption.contents().stream().map(TableMoves::decode).toList();
        return shards.submit(
                        adoption.name(),
                        new TableCommand.Adopt(head.topic(), Objects.requireNonNull(head.head()), contents))
                .map(outcome -> Outcome.flatten(outcome).map(table -> true));
    }

    /** Fails with a {@link TableException} while a new table would take the place of one that has yet to follow the topic. */
    Future<Void> requireNoPendingMove(TopicRegistration topic) {
        ClusterImage image = cluster.image();
        if (image.deletions().states().of(topic.id()).renameOffsets().isEmpty()) {
            return Future.succeededFuture();
        }
        if (image.topic(topic.id())
                .filter(now -> now.name().equals(topic.name()))
                .isEmpty()) {
            return Future.failedFuture(new TableException("Topic " + topic.name() + " was deleted."));
        }
        return shards.submit(topic.name(), new TableCommand.FindTable(topic.id()))
                .map(TableUpdater::valueOrThrow)
                .compose(own -> own.isPresent() ? Future.succeededFuture() : requireNoOtherTable(image, topic));
    }

    private Future<Void> requireNoOtherTable(ClusterImage image, TopicRegistration topic) {
        TopicRegistration state = image.topic(InternalTopics.TABLES).orElseThrow();
        return peers.callEach(state.leaders(), FIND, topic.id(), TIMEOUT_MS).map(responses -> {
            Collection<Found> all = responses.values();
            Optional<String> other = all.stream()
                    .flatMap(found -> found.names().stream())
                    .filter(name -> !name.equals(topic.name()))
                    .findFirst();
            if (other.isPresent()) {
                throw new TableException(TableCommand.Adopt.describePending(other.get(), topic.name()));
            }
            if (all.stream()
                            .flatMap(found -> found.shards().stream())
                            .distinct()
                            .count()
                    < state.partitions().size()) {
                throw new TableException("Topic " + topic.name() + " may have a table from before its restore, and a"
                        + " table coordinator is down or loading. See 'millrace cluster status'.");
            }
            return null;
        });
    }

    private Future<Outcome<Found>> findLocally(TopicId topic) {
        return shards.tables()
                .map(byShard -> Outcome.done(new Found(
                        byShard.keySet(),
                        byShard.values().stream()
                                .flatMap(List::stream)
                                .filter(table -> table.topic().equals(topic))
                                .map(table -> table.head().name())
                                .toList())));
    }

    static Entry encode(TableEvent event) {
        EncodedEvent encoded = CODEC.encode(event);
        return new Entry(encoded.key(), Objects.requireNonNull(encoded.value()));
    }

    static TableEvent decode(Entry entry) {
        return CODEC.decode(entry.key(), entry.value()).orElseThrow();
    }
}
