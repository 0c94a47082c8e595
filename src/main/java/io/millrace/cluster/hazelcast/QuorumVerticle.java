package io.millrace.cluster.hazelcast;

import io.millrace.common.BusAddress;
import io.millrace.common.Clock;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.NewerVersionException;
import io.millrace.metadata.log.QuorumCodec;
import io.millrace.metadata.quorum.Message;
import io.millrace.metadata.quorum.Proposal;
import io.millrace.metadata.quorum.QuorumNode;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker that drives this broker's {@link QuorumNode}. Event bus messages, membership changes and ticks all run on
 * its context, the only one that accesses the metadata log. A leader with a stalled disk therefore stops sending
 * heartbeats and is replaced. Any thread may call {@link #waitReason()}.
 *
 * <p>Messages carry the sender's cluster ID and the incarnations of sender and receiver, so that a message for one
 * process is never delivered to its successor.
 */
final class QuorumVerticle extends VerticleBase implements QuorumNode.Environment {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumVerticle.class);
    private static final String PART = "metadata";
    private static final String FROM = "from";
    private static final String TO = "to";
    private static final String CLUSTER = "cluster";
    private static final long TICK_MS = 100;
    private static final long ERROR_LOG_INTERVAL_MS = 60_000;

    /**
     * How long metadata log writes may keep failing before a restart. Such a broker applies no metadata, and would keep
     * leading partitions that others could take over.
     */
    private static final long LOG_FAILURE_TIMEOUT_MS = 10_000;

    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private static final int INBOX_MAX = 1_000;

    private final int nodeId;
    private final HazelcastNode hazelcast;
    private final HazelcastMembership membership;
    private final FileMetadataLog metadataLog;
    private final Clock clock;
    private final Consumer<ClusterState> onCommitted;
    private final Runnable onReady;

    private final QuorumNode node;
    private volatile boolean stopped;
    private volatile @Nullable MessageConsumer<Buffer> messages;
    private final ForeignMemberFilter foreignMemberFilter = new ForeignMemberFilter();

    /** A copy of the member list, because reading it for every message would make a commit quadratic in its size. */
    private Map<Integer, UUID> members = Map.of();

    private final Map<String, Integer> nodeIdsByIncarnation = new HashMap<>();
    private String metadataLogError = "";
    private long lastErrorLoggedMs;
    private boolean wasLeader;
    private long logFailingSinceMs = NEVER;
    private final MetadataLogWatchdog watchdog =
            new MetadataLogWatchdog((int) (LOG_FAILURE_TIMEOUT_MS / CHECK_INTERVAL_MS));
    private final QuorumInbox inbox =
            new QuorumInbox(INBOX_MAX, watchdog, work -> context.runOnContext(taken -> work.run()));
    private volatile long watchdogTimer = -1;
    private volatile boolean wasReady;
    private volatile String waitReason = "the broker has just started";
    private volatile Optional<NewerVersionException> newerVersionError = Optional.empty();

    QuorumVerticle(
            int nodeId,
            HazelcastNode hazelcast,
            FileMetadataLog metadataLog,
            Clock clock,
            RandomGenerator random,
            Consumer<ClusterState> onCommitted,
            Runnable onReady) {
        this.nodeId = nodeId;
        this.hazelcast = hazelcast;
        this.membership = hazelcast.membership();
        this.metadataLog = metadataLog;
        this.clock = clock;
        this.onCommitted = onCommitted;
        this.onReady = onReady;

        this.node = new QuorumNode(nodeId, hazelcast.initialVoters(), metadataLog, this, random);
        node.setElectionTimeoutMs(hazelcast.heartbeats().electionTimeoutMs());
    }

    @Override
    public Future<?> start() {

        membership.onChange(this::onMembersChange);
        return consume()
                .onSuccess(listening -> context.runOnContext(begun -> {
                    onMembers();
                    tick();
                    vertx.setPeriodic(TICK_MS, t -> tick());
                }));
    }

    /**
     * Receives messages on an event loop, so that the backlog behind a slow disk can be counted. This broker sends
     * nothing before it can receive, because any broker that has been heard from is asked for its vote.
     */
    private Future<Void> consume() {
        Promise<Void> consuming = Promise.promise();
        ((VertxInternal) vertx).createEventLoopContext().runOnContext(ignored -> {
            MessageConsumer<Buffer> begun =
                    vertx.eventBus().consumer(BusAddress.of(PART, nodeId), this::enqueueMessage);
            messages = begun;
            begun.completion().onComplete(consuming);
            scheduleWatchdog();
        });
        return consuming.future();
    }

    /** A periodic timer would run all missed checks at once after a process pause, and so blame it on the disk. */
    private void scheduleWatchdog() {
        watchdogTimer = vertx.setTimer(CHECK_INTERVAL_MS, ignored -> runWatchdog());
    }

    /** Runs on an event loop, which disk I/O cannot block. */
    private void runWatchdog() {
        if (watchdog.checkStalled() && wasReady && !stopped) {
            LOG.error("Disk I/O is stalled. Check the disk of the metadata log, and the kernel log for hung I/O");
            hazelcast.terminateAndRestart(
                    vertx, "disk I/O on the metadata log is stalled, and other brokers can take over leadership");
        } else if (!stopped) {
            scheduleWatchdog();
        }
    }

    private void enqueueMessage(io.vertx.core.eventbus.Message<Buffer> message) {
        long receivedAtMs = nowMs();
        inbox.add(() -> onMessage(message.headers(), message.body(), receivedAtMs));
    }

    @Override
    public Future<?> stop() throws IOException {
        stopped = true;
        vertx.cancelTimer(watchdogTimer);
        node.resign("the broker is shutting down");
        metadataLog.close();
        MessageConsumer<Buffer> begun = messages;
        return begun == null ? Future.succeededFuture() : begun.unregister().recover(this::ignoreIfEvicted);
    }

    /** A broker that the other members have already evicted cannot leave gracefully. */
    private Future<Void> ignoreIfEvicted(Throwable failure) {
        LOG.info(
                "Broker {} left the cluster without unregistering its event bus address: {}",
                nodeId,
                failure.toString());
        return Future.succeededFuture();
    }

    /** Returns why this broker cannot read or change the metadata; empty if it can. Callable from any thread. */
    String waitReason() {
        return waitReason;
    }

    /**
     * Returns the error if the metadata requires a newer version, in which case waiting is futile. Callable from any
     * thread.
     */
    Optional<NewerVersionException> newerVersionError() {
        return newerVersionError;
    }

    /**
     * The cluster uses metadata that this version does not support. This broker must leave, because it would hold up
     * commits.
     */
    private void onNewerVersion(NewerVersionException unknown) {
        if (newerVersionError.isEmpty()) {
            newerVersionError = Optional.of(unknown);
            LOG.error("Cannot follow the metadata log: {}", unknown.getMessage());
            hazelcast.requestRestart(String.valueOf(unknown.getMessage()));
            onReady.run();
        }
    }

    /** Submits a proposal. Callable from any thread. */
    void propose(Proposal proposal) {
        context.runOnContext(arrived -> guarded(() -> node.propose(proposal)));
    }

    private void tick() {
        watchdog.recordProgress();
        if (stopped) {
            return;
        }
        if (!hazelcast.isRunning()) {
            waitReason = "this broker's Hazelcast member has shut down";
            hazelcast.requestRestart(waitReason);
            node.abandon(waitReason);
            return;
        }

        readMembers();
        node.setTimeoutFactor(hazelcast.heartbeats().factor());
        guarded(() -> node.tick(nowMs()));
        hazelcast.heartbeats().onTerm(node.highestTerm());
        checkMetadataLog();
        reportStatus();
    }

    /**
     * If writes keep failing, requests a restart: the process leaves the cluster so that others take over, and waits
     * for the disk.
     */
    private void checkMetadataLog() {
        if (!metadataLog.isFailing()) {
            logFailingSinceMs = NEVER;
            return;
        }
        logFailingSinceMs = Math.min(logFailingSinceMs, nowMs());
        if (wasReady && nowMs() - logFailingSinceMs >= LOG_FAILURE_TIMEOUT_MS && members.size() > 1) {
            hazelcast.requestRestart("the metadata log cannot be written: " + metadataLogError);
        }
    }

    /** Reports changes in this broker's quorum status. */
    private void reportStatus() {
        String here = foreignMemberFilter.waitReason(node.waitReason(), members.values());
        if (!here.equals(waitReason)) {
            waitReason = here;
            LOG.info("Metadata quorum status: {}", here.isEmpty() ? "healthy at commit " + node.committed() : here);
        }
        if (node.isLeader() && !wasLeader) {
            LOG.info("Broker {} leads the metadata quorum in term {}", nodeId, node.highestTerm());
        }
        wasLeader = node.isLeader();
        if (here.isEmpty()) {
            wasReady = true;
            onReady.run();
        }
    }

    /** Called on any thread, possibly after this verticle has stopped and its worker is gone. */
    private void onMembersChange() {
        if (!stopped) {
            context.runOnContext(changed -> onMembers());
        }
    }

    private void onMembers() {

        readMembers();
        guarded(() -> node.onMembers(List.copyOf(members.keySet())));
    }

    private void readMembers() {
        Map<Integer, UUID> current = membership.members();
        if (!current.equals(members)) {
            nodeIdsByIncarnation.clear();
            current.forEach((member, incarnation) -> nodeIdsByIncarnation.put(incarnation.toString(), member));
        }
        members = current;
    }

    private void onMessage(MultiMap headers, Buffer body, long receivedAtMs) {
        if (!hazelcast.isRunning()) {
            return; // Queued messages are useless to a broker that is restarting.
        }
        if (!nodeIdsByIncarnation.containsKey(headers.get(FROM))) {
            readMembers(); // The first message of a new member can overtake the membership event.
        }
        Optional<Integer> sender = Optional.ofNullable(nodeIdsByIncarnation.get(headers.get(FROM)));
        if (sender.isEmpty() || !String.valueOf(members.get(nodeId)).equals(headers.get(TO))) {
            return; // from or to a process that is gone
        }
        String cluster = Optional.ofNullable(headers.get(CLUSTER)).orElse("");
        if (foreignMemberFilter.isSameCluster(sender.get(), members.get(sender.get()), cluster, node.clusterId())) {
            decode(body).ifPresent(message -> guarded(() -> node.onMessage(sender.get(), message, receivedAtMs)));
            reportStatus();
        }
    }

    private Optional<Message> decode(Buffer body) {
        try {
            return Optional.of(QuorumCodec.decodeMessage(body.getBytes()));
        } catch (NewerVersionException unknown) {
            onNewerVersion(unknown);
        } catch (IOException damaged) {
            LOG.warn("Failed to decode a metadata quorum message: {}", damaged.getMessage());
        }
        return Optional.empty();
    }

    @Override
    public void send(List<Integer> nodeIds, Message message) {
        Buffer body = encode(message);
        for (int to : nodeIds) {
            if (members.containsKey(to)) {
                DeliveryOptions options = new DeliveryOptions()
                        .addHeader(FROM, String.valueOf(members.get(nodeId)))
                        .addHeader(TO, String.valueOf(members.get(to)))
                        .addHeader(CLUSTER, node.clusterId());
                vertx.eventBus().send(BusAddress.of(PART, to), body, options);
            }
        }
    }

    private static Buffer encode(Message message) {
        try {
            return Buffer.buffer(QuorumCodec.encode(message));
        } catch (IOException unencodable) {
            throw new IllegalStateException("unexpected I/O error while encoding a message in memory", unencodable);
        }
    }

    @Override
    public void onCommit(ClusterState state) {

        onCommitted.accept(state);
    }

    /**
     * If the metadata log cannot be written, acknowledges nothing and resigns leadership. The next message or tick
     * retries.
     */
    private void guarded(LogAction action) {
        try {
            action.run();
        } catch (IOException failed) {
            if (!stopped) { // After a stop, the log is closed.
                logWriteFailure(FileErrorMessages.describe(failed), FileErrorMessages.remedy(failed));
                node.resign("the metadata log cannot be written: " + metadataLogError);
            }
        }
    }

    /** Rate-limits the error, because the next attempt fails too, a fraction of a second later. */
    private void logWriteFailure(String trouble, String remedy) {
        if (!trouble.equals(metadataLogError) || nowMs() - lastErrorLoggedMs >= ERROR_LOG_INTERVAL_MS) {
            metadataLogError = trouble;
            lastErrorLoggedMs = nowMs();
            LOG.error(
                    "Cannot write to the metadata log ({}): {}. The other voters commit metadata changes in the"
                            + " meantime",
                    trouble,
                    remedy);
        }
    }

    @Override
    public long nowMs() {
        return clock.monotonicMs();
    }

    /** A step of the quorum that may write to the metadata log. */
    private interface LogAction {
        void run() throws IOException;
    }
}
