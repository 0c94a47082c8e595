package io.millrace.feature.iceberg;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.iceberg.files.DataFileReplicator;
import io.millrace.feature.iceberg.files.DataFiles;
import io.millrace.feature.iceberg.files.FileReads;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.replication.DataFileReconciler;
import io.millrace.feature.iceberg.replication.FileReplicaPlacement;
import io.millrace.feature.iceberg.replication.MissingFileMonitor;
import io.millrace.feature.iceberg.runtime.RegistrySchemas;
import io.millrace.feature.iceberg.runtime.TableAlert;
import io.millrace.feature.iceberg.runtime.TableLag;
import io.millrace.feature.iceberg.runtime.TableMaintenance;
import io.millrace.feature.iceberg.runtime.TableMoves;
import io.millrace.feature.iceberg.runtime.TableShards;
import io.millrace.feature.iceberg.runtime.TableUpdateScheduler;
import io.millrace.feature.iceberg.runtime.TableUpdater;
import io.millrace.feature.iceberg.runtime.Tables;
import io.millrace.feature.iceberg.table.rows.RangeTranslator;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.BrokerDataCheck.Departure;
import io.millrace.metadata.service.ConfigService;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Wires the components of a broker that materialize topics as tables. Used only during broker startup, except for
 * the methods that report on tables.
 */
final class TableServices {
    private final BrokerContext node;
    private final ClusterView cluster;
    private final BlockingPool reads;
    private final TableShards shards;
    /** Null until opened. */
    private volatile @Nullable TableUpdateScheduler scheduler;
    /** Null until opened. */
    private volatile @Nullable TableMaintenance maintenance;

    /** Null until opened. */
    private volatile @Nullable DataFileReconciler reconciler;

    TableServices(BrokerContext node, ClusterView cluster, BlockingPool reads, TableShards shards) {
        this.node = node;
        this.cluster = cluster;
        this.reads = reads;
        this.shards = shards;
    }

    /** Returns the status of the tables that this broker keeps up to date. */
    List<TableLag> statuses() {
        TableUpdateScheduler open = scheduler;
        return open == null ? List.of() : open.lags();
    }

    /** Returns the problems found in the tables that this broker coordinates. */
    List<TableAlert> alerts(long nowMs) {
        TableMaintenance open = maintenance;
        List<TableAlert> found = new ArrayList<>(open == null ? List.of() : open.dataLossAlerts(nowMs));
        statuses().forEach(standing -> standing.alert().ifPresent(found::add));
        return found;
    }

    /** Returns the alerts for this broker's tables that cannot be read completely. */
    List<TableAlert> failures() {
        DataFileReconciler open = reconciler;
        return open == null ? List.of() : open.monitor().alerts();
    }

    /** Implements {@link BrokerDataCheck}. */
    Future<List<String>> obstacles(int nodeId, Departure departure) {
        ClusterImage image = cluster.image();
        if (image.topic(InternalTopics.TABLES).isEmpty() || image.brokers().size() == 1) {
            return Future.succeededFuture(List.of());
        }
        DataFileReconciler open = reconciler;
        return open == null
                ? Future.failedFuture("broker " + node.nodeId() + " is still starting")
                : open.dataCheck().obstacles(nodeId, departure);
    }

    /** The components that the HTTP API needs. */
    record Components(Tables tables, DataFiles files, MissingFileMonitor missingFiles) {}

    /** Starts the table tasks. They stop before everything started so far. */
    Components open(
            PeerCalls peers,
            RoutedReads records,
            RoutedOffsets offsets,
            SchemaLookup schemas,
            ConfigService configs,
            DiskSpaceMonitor disks) {
        Path logDir = node.config().primaryLogDir();
        Supplier<UUID> random = () -> random(node.random());
        LocalDataFiles folder = new LocalDataFiles(
                logDir,
                node.resources().logs().mounts(),
                node.nodeId(),
                random,
                new DataFileReplicator(peers, node.nodeId()),
                () -> node.scheduler().budget().pacerFor(logDir.toAbsolutePath().normalize()));
        BlockingPool translators = node.scheduler().pacedLane("The table writer", 1);
        DataFiles files = new DataFiles(folder, node.nodeId(), reads, peers, cluster);
        TableMoves moves = new TableMoves(cluster, shards, peers);
        TimedWait.await("the table rename handler to start", moves.serve());
        TableUpdater.Dependencies ports = new TableUpdater.Dependencies(
                translators,
                new TableRecords(records, offsets),
                folder,
                new FileReads(files),
                new RegistrySchemas(schemas),
                RangeTranslator::new,
                new FileReplicaPlacement(cluster, node.nodeId()),
                moves,
                random);
        TableUpdateScheduler begun = new TableUpdateScheduler(
                node.vertx(),
                node.clock(),
                cluster,
                topic -> configs.effective(topic).table(),
                shards,
                ports);
        BlockingPool mergers = node.scheduler().pacedLane("Table maintenance", 1);
        TableMaintenance tidied =
                new TableMaintenance(node.vertx(), node.clock(), cluster, configs::effective, shards, mergers, ports);
        TimedWait.await("the table file server to start", files.serve());
        DataFileReconciler replication = new DataFileReconciler(
                node,
                cluster,
                shards,
                folder,
                files,
                peers,
                () -> disks.lowSpaceState()
                        .of(logDir.toAbsolutePath().normalize())
                        .isPresent());
        Runnable endFiles = replication.start();
        reconciler = replication;
        begun.start();
        scheduler = begun;
        tidied.start();
        maintenance = tidied;
        node.steps().done("the Iceberg tables", () -> {
            endFiles.run();
            TimedWait.await("table maintenance to stop", Future.all(begun.stop(), tidied.stop()));
            TimedWait.await("the table writers to stop", Future.all(translators.drain(), mergers.drain()));
        });
        return new Components(new Tables(node.vertx(), shards, begun, tidied), files, replication.monitor());
    }

    /** Sets the version bits of a random UUID, as readers expect for table IDs. */
    private static UUID random(RandomGenerator random) {
        long version = (random.nextLong() & ~0xF000L) | 0x4000L;
        return new UUID(version, (random.nextLong() >>> 2) | Long.MIN_VALUE);
    }
}
