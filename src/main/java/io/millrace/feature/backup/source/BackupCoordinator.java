package io.millrace.feature.backup.source;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.backup.source.BackupMessages.Part;
import io.millrace.feature.backup.source.BackupMessages.Phase;
import io.millrace.feature.backup.source.BackupMessages.Range;
import io.millrace.feature.backup.source.BackupMessages.Step;
import io.millrace.http.ApiReply;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots of all brokers as of one instant, and relays their files. A standalone broker is a cluster of one. Thread-safe because its parts are. */
public final class BackupCoordinator {
    public static final int MAX_READ_BYTES = 1 << 20;

    /** The reads that a command has in flight. */
    public static final int CONCURRENT_READS = 4;

    public static final String BINARY = "application/octet-stream";

    private static final Logger log = LoggerFactory.getLogger(BackupCoordinator.class);

    /** How often the other brokers hear that a backup is still in use, and the time of the last one, which they may have missed. */
    private static final long REMINDER_MS = 60_000;

    private static final long ANNOUNCE_TIMEOUT_MS = 3_000;
    private static final long TIMEOUT_MS = 12_000;
    private static final long BARRIER_TIMEOUT_MS = 3_000;
    private static final long COMMIT_TIMEOUT_MS = 5_000;

    /** Quorum messages share the connection, and wait behind what is in flight. */
    private static final int RELAYED_BYTES = 256 << 10;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final PeerCalls peers;
    private final LocalSnapshots local;
    private final BackupMonitor monitor;
    private final long timerId;

    public BackupCoordinator(FeatureContext context, PeerCalls peers, DiskSpaceMonitor disks, BackupMonitor monitor) {
        this.context = context;
        this.broker = context.broker();
        this.peers = peers;
        this.monitor = monitor;
        this.local = new LocalSnapshots(context, disks);
        this.timerId = broker.vertx().setPeriodic(REMINDER_MS, tick -> remind());
    }

    /** Names a broker's replica of a log in a request. */
    public static String replicaName(String log, int nodeId) {
        return log + "@" + nodeId;
    }

    /** Starts to serve the other brokers. */
    public Future<?> serve() {
        return Future.all(
                local.serve(peers),
                peers.serve(
                        BackupMessages.COMPLETED,
                        timeMs -> local.inLane(() -> {
                            monitor.onCompleted(timeMs);
                            return Outcome.done(true);
                        })));
    }

    /** Fails with a {@link RequestRejectedException}. */
    public Future<RunningBackup> begin(boolean withSecrets, Set<String> corrupt) {
        boolean standalone = broker.config().cluster().isStandalone();
        String id = local.newId();
        return confirmedImage().compose(before -> {
            Set<Integer> needed = new HashSet<>(Set.of(broker.nodeId()));
            before.topicsById().values().forEach(topic -> needed.addAll(topic.leaders()));
            Set<Integer> asked = new HashSet<>(before.reachableNodeIds());
            asked.addAll(needed);
            Step hold = new Step(id, Phase.HOLD, corrupt);
            long holdMs = standalone ? TIMEOUT_MS : Barrier.HOLD_TIMEOUT_MS;
            return each(asked, needed, node -> peers.call(node, BackupMessages.STEP, hold, holdMs))
                    .compose(held -> each(held.keySet(), needed, node -> step(node, id, Phase.PAUSE)))
                    .compose(paused -> each(paused.keySet(), needed, node -> step(node, id, Phase.RESUME)))
                    .compose(resumed -> assemble(id, resumed.keySet(), needed, withSecrets, corrupt))
                    .onFailure(failed -> send(asked, id, Phase.END));
        });
    }

    private Future<RunningBackup> assemble(
            String id, Set<Integer> nodes, Set<Integer> needed, boolean withSecrets, Set<String> corrupt) {
        return confirmedImage()
                .compose(after -> each(nodes, needed, node -> peers.call(node, BackupMessages.LIST, id, TIMEOUT_MS))
                        .compose((Map<Integer, Part> parts) -> local.with(
                                id,
                                own -> new Assembly(broker, local, own, parts).run(id, after, withSecrets, corrupt))))
                .map(BackupCoordinator::valueOf);
    }

    /** Only a commit proves that this broker's metadata is current, and thus that the leaders which it names have not been replaced. */
    private Future<ClusterImage> confirmedImage() {
        if (broker.config().cluster().isStandalone()) {
            return Future.succeededFuture(broker.resources().store().state().image());
        }
        return context.controller()
                .submit(state -> new Decision<>(List.of(FeatureLevelDecisions.noOpChange(state)), state.image()))
                .timeout(COMMIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .otherwise(late -> Outcome.refused(
                        Reason.TIMED_OUT,
                        "Broker " + broker.nodeId()
                                + " cannot reach a majority of the metadata quorum. See 'millrace cluster status'."))
                .map(BackupCoordinator::valueOf);
    }

    /** Returns the responses by broker. Fails if one of the needed brokers has none. */
    private static <R> Future<Map<Integer, R>> each(
            Collection<Integer> nodes, Set<Integer> needed, Function<Integer, Future<Outcome<R>>> call) {
        Map<Integer, Future<Optional<R>>> calls = new TreeMap<>();
        nodes.forEach(node -> calls.put(
                node,
                call.apply(node)
                        .map(outcome -> needed.contains(node)
                                ? Optional.of(valueOf(outcome))
                                : outcome.fold(Optional::of, error -> Optional.empty()))));
        return PeerCalls.gather(nodes, node -> calls.getOrDefault(node, Future.succeededFuture(Optional.empty())));
    }

    private Future<Outcome<Boolean>> step(int node, String id, Phase phase) {
        long timeoutMs = phase == Phase.PAUSE ? BARRIER_TIMEOUT_MS : TIMEOUT_MS;
        return peers.call(node, BackupMessages.STEP, new Step(id, phase, Set.of()), timeoutMs);
    }

    /** Sends a step whose failure needs no reaction: a broker ends an idle snapshot itself, and a read finds out that one is gone. */
    private void send(Collection<Integer> nodes, String id, Phase phase) {
        nodes.forEach(node -> step(node, id, phase));
    }

    /** Returns a backup that this broker coordinates. */
    public Future<RunningBackup> find(String id) {
        return local.coordinated(id)
                .map(found -> found.orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BACKUP_NOT_FOUND,
                        "The backup is no longer in progress: the broker has restarted, " + LocalSnapshots.MAX_SNAPSHOTS
                                + " others have begun, or it was idle for "
                                + Amounts.duration(LocalSnapshots.MAX_IDLE_MS)
                                + ". Run it again.")));
    }

    public Future<ApiReply> read(RunningBackup backup, int file, long position, int length) {
        int node = backup.listing().files().get(file).broker();
        Range range = new Range(backup.listing().id(), backup.indexes().get(file), position, length);
        return node == broker.nodeId()
                ? local.reply(range).map(BackupCoordinator::valueOf)
                : relay(node, range, Buffer.buffer(range.length())).map(body -> ApiReply.of(200, BINARY, body));
    }

    /** Asks for one part at a time, because the command has several requests in flight. */
    private Future<Buffer> relay(int node, Range range, Buffer body) {
        int done = body.length();
        if (done >= range.length()) {
            return Future.succeededFuture(body);
        }
        Range part = new Range(
                range.id(), range.file(), range.position() + done, Math.min(RELAYED_BYTES, range.length() - done));
        return peers.call(node, BackupMessages.READ, part, TIMEOUT_MS)
                .map(BackupCoordinator::valueOf)
                .compose(bytes -> relay(
                        node,
                        range,
                        body.appendBytes(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining())));
    }

    public Future<Long> checksum(RunningBackup backup, int file, long position, int length) {
        int node = backup.listing().files().get(file).broker();
        Range range = new Range(backup.listing().id(), backup.indexes().get(file), position, length);
        return peers.call(node, BackupMessages.CHECKSUM, range, TIMEOUT_MS).map(BackupCoordinator::valueOf);
    }

    public Future<Void> end(RunningBackup backup, boolean complete) {
        send(backup.brokers(), backup.listing().id(), Phase.END);
        if (!complete) {
            return Future.succeededFuture();
        }
        log.info(
                "Completed a backup as of {}",
                Instant.ofEpochMilli(backup.listing().timeMs()));
        return peers.callEach(
                        backup.brokers(),
                        BackupMessages.COMPLETED,
                        backup.listing().timeMs(),
                        ANNOUNCE_TIMEOUT_MS)
                .mapEmpty();
    }

    private void remind() {
        if (broker.config().cluster().isStandalone()) {
            return;
        }
        local.coordinated()
                .onSuccess(backups -> backups.forEach(backup -> send(
                        backup.brokers().stream()
                                .filter(node -> node != broker.nodeId())
                                .toList(),
                        backup.listing().id(),
                        Phase.KEEP)));
        monitor.pastTimeMs().stream()
                .forEach(timeMs -> peers.callEach(
                        context.controller().image().reachableNodeIds(),
                        BackupMessages.COMPLETED,
                        timeMs,
                        ANNOUNCE_TIMEOUT_MS));
    }

    /** Releases all files, which must precede closing the logs. */
    public Future<Void> stop() {
        broker.vertx().cancelTimer(timerId);
        return local.stop();
    }

    /** Anything but a broken disk or an offline partition may pass, so the command takes another snapshot. */
    private static <T> T valueOf(Outcome<T> outcome) {
        return outcome.orElseThrow((OperationError error) -> error.reason() == Reason.STORAGE_ERROR
                        || error.reason() == Reason.ILLEGAL_STATE
                ? new RequestRejectedException(Problems.of(error))
                : new RequestRejectedException(ProblemCode.RETRIABLE, EmbeddedMessage.asSentence(error.message())));
    }
}
