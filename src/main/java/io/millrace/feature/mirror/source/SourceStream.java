package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.controller.SourceLeaderEpoch;
import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.feature.mirror.source.SourceFetchSender.PartitionFetch;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.partition.replica.FetchPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches partitions from the brokers of a source cluster, on a dedicated thread. Other threads submit events; all
 * other state is confined to that thread.
 *
 * <p>Bounds: one request per connection, and {@link #budgetBytes} of records that are requested or not yet appended.
 */
final class SourceStream implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(SourceStream.class);

    /** The connections per broker for regular, multi-partition fetches. */
    private static final int CONNECTIONS = 2;
    /** The additional connections per broker for fetching a lagging partition in parallel. Opened on demand. */
    private static final int PARALLEL_CONNECTIONS = 6;

    private static final long POLL_MS = 100;
    private static final long SHORT_BACKOFF_MS = 100;
    private static final int MIN_BYTES = 64 << 10;
    /** The budget is this fraction of the heap, where records wait until they are appended. */
    private static final int PART_OF_HEAP = 8;

    private static final int MIN_BUDGET_BYTES = 16 << 20;

    private final MirrorLink link;
    private final SourceSettings settings;
    private final SourceLogin login;
    private final Consumer<SourceLeaderEpoch> epochListener;
    private final Time time = Time.SYSTEM;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Map<MirroredPartition, MirrorFetchState> followed = new LinkedHashMap<>();
    private final Map<Integer, List<SourceConnection>> connections = new HashMap<>();
    private final ApiVersions versions = new ApiVersions();
    private final long budgetBytes =
            Math.max(MIN_BUDGET_BYTES, Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    private final FetchThrottle throttle = new FetchThrottle();
    private final SourceLeaders leaders;
    private final SourceResponseHandler responseHandler;
    private final SourceFetchSender sender;
    private final ParallelFetcher parallelFetcher;

    private volatile @Nullable NetworkClient client;
    private volatile boolean closed;
    private volatile Limit wantedLimit = new Limit(false, MirrorOptions.UNTHROTTLED);
    private int nextNode = 1_000_000;

    private record Limit(boolean paused, long maxBytesPerSecond) {}

    SourceStream(SourceSettings settings, SourceLogin login, Consumer<SourceLeaderEpoch> epochListener) {
        this.link = settings.link();
        this.settings = settings;
        this.login = login;
        this.epochListener = epochListener;
        this.leaders = new SourceLeaders(link, this::onLeaders, this::onUnreachable);
        this.responseHandler = new SourceResponseHandler(link, leaders, time, this::execute);
        this.sender = new SourceFetchSender(versions, leaders);
        this.parallelFetcher = new ParallelFetcher(sender, responseHandler, leaders, this::leftBytes, time);
    }

    /** Runs a task on the stream's thread. Can be called from any thread. */
    void execute(Runnable event) {
        events.add(event);
        NetworkClient known = client;
        if (known != null) {
            known.wakeup();
        }
    }

    void startFetching(MirroredPartition partition) {
        execute(() -> {
            followed.put(partition, new MirrorFetchState(partition));
            leaders.requestUpdate();
        });
    }

    void stopFetching(MirroredPartition partition) {
        execute(() -> {
            MirrorFetchState left = followed.remove(partition);
            if (left != null) {
                left.next(null);
            }
        });
    }

    /** Sets the throttle, which takes effect before the next request. Can be called from any thread. */
    void setThrottle(boolean paused, long maxBytesPerSecond) {
        wantedLimit = new Limit(paused, maxBytesPerSecond);
    }

    void close() {
        closed = true;
        execute(() -> {});
    }

    @Override
    public void run() {
        settings.plugins().attachToThread();
        while (!closed) {
            try (Metrics metrics = new Metrics();
                    NetworkClient opened = settings.withClientConfig(config -> open(config, metrics))) {
                client = opened;
                connections.clear();
                while (!closed) {
                    runOnce(opened);
                }
            } catch (KafkaException unusable) {
                onUnreachable(SourceErrors.toException(link.address(), unusable).errorMessage());
                pause();
            } catch (LinkageError unusable) {
                onUnreachable(settings.plugins().explain(unusable).orElseThrow(() -> unusable));
                pause();
            } catch (RuntimeException broken) {
                log.error("Restarting link {} after an internal error", link.name(), broken);
                pause();
            } finally {
                client = null;
            }
        }
    }

    /** Without a network client there is nothing to poll, but events are still processed. */
    private void pause() {
        followed.values().forEach(mirror -> {
            mirror.logEndRequested(false);
            mirror.backOffUntil(0);
        });
        long until = time.milliseconds() + SourceResponseHandler.ERROR_BACKOFF_MS;
        while (!closed && time.milliseconds() < until) {
            processEvents();
            time.sleep(POLL_MS);
        }
    }

    private NetworkClient open(Map<String, Object> properties, Metrics metrics) {
        return newClient(
                link, properties, leaders.bootstrapNodes(new AdminClientConfig(properties)), versions, metrics);
    }

    static NetworkClient newClient(
            MirrorLink link, Map<String, Object> properties, List<Node> nodes, ApiVersions versions, Metrics metrics) {
        AdminClientConfig config = new AdminClientConfig(properties);
        return ClientUtils.createNetworkClient(
                config,
                config.getList(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(CommonClientConfigs.CLIENT_ID_CONFIG),
                metrics,
                "mirror",
                new LogContext("[mirror " + link.name() + "] "),
                versions,
                Time.SYSTEM,
                1,
                SourceFetchSender.TIMEOUT_MS,
                null,
                new ManualMetadataUpdater(nodes),
                new DefaultHostResolver(),
                null,
                null);
    }

    private void processEvents() {
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
    }

    private void runOnce(NetworkClient network) {
        processEvents();
        long nowMs = time.milliseconds();
        Limit limit = wantedLimit;
        throttle.set(limit.paused(), limit.maxBytesPerSecond(), nowMs);
        leaders.maybeUpdate(network, followed.values(), nowMs);
        followed.values().stream().filter(mirror -> mirror.needsLogEnd(nowMs)).forEach(this::locate);
        Map<Integer, List<MirrorFetchState>> ready = new HashMap<>();
        for (MirrorFetchState mirror : followed.values()) {
            if (throttle.allowsRequest(nowMs) && mirror.isReady(nowMs) && hasReachedEpoch(mirror, nowMs)) {
                ready.computeIfAbsent(mirror.broker(), broker -> new ArrayList<>())
                        .add(mirror);
            }
        }
        ready.forEach((broker, mirrors) -> fetch(network, broker, mirrors, nowMs));
        network.poll(POLL_MS, nowMs);
    }

    private void locate(MirrorFetchState mirror) {
        mirror.logEndRequested(true);
        mirror.partition()
                .findLogEnd(point -> execute(() -> {
                    mirror.logEndRequested(false);
                    mirror.next(point.orElse(null));
                    if (point.isEmpty()) {
                        mirror.backOffUntil(time.milliseconds() + SHORT_BACKOFF_MS);
                    }
                }));
    }

    /** Records of a leader epoch are fetched only once the local partition has reached that epoch. */
    private boolean hasReachedEpoch(MirrorFetchState mirror, long nowMs) {
        FetchPoint next = mirror.next();
        if (next == null || next.leaderEpoch() >= mirror.sourceEpoch()) {
            return next != null;
        }
        epochListener.accept(new SourceLeaderEpoch(
                mirror.partition().topicId(),
                mirror.partition().topicPartition().partition(),
                mirror.sourceEpoch()));
        mirror.backOffUntil(nowMs + SHORT_BACKOFF_MS);
        return false;
    }

    // ---- fetching

    private void fetch(NetworkClient network, int broker, List<MirrorFetchState> mirrors, long nowMs) {
        List<SourceConnection> ofBroker = connections.computeIfAbsent(broker, this::connectionsTo);
        if (ofBroker.isEmpty()) {
            connections.remove(broker);
            leaders.requestUpdate();
            return;
        }
        Map<SourceConnection, List<MirrorFetchState>> byLane = new LinkedHashMap<>();
        mirrors.sort(Comparator.comparingLong(MirrorFetchState::lastServedRound));
        for (MirrorFetchState mirror : mirrors) {
            SourceConnection lane = ofBroker.get(
                    Math.floorMod(mirror.partition().topicPartition().hashCode(), CONNECTIONS));
            if (throttle.isThrottled()) {
                mirror.sequentialUntil(nowMs + POLL_MS); // Parallel fetches would only exceed the throttle.
            }
            boolean free = !lane.isBusy() || !mirror.ranges().isEmpty();
            if (free
                    && !parallelFetcher.fetch(network, ofBroker.subList(CONNECTIONS, ofBroker.size()), mirror, nowMs)) {
                byLane.computeIfAbsent(lane, first -> new ArrayList<>()).add(mirror);
            }
        }
        byLane.forEach((lane, some) -> {
            if (lane.isBusy()) {
                return;
            }
            if (network.ready(lane.node(), nowMs)) {
                send(network, lane, some, nowMs);
            } else if (network.connectionFailed(lane.node())) {
                AuthenticationException refused = network.authenticationException(lane.node());
                onUnreachable(
                        refused == null
                                ? "Broker %s of the source at %s is unreachable from this broker at %s:%s."
                                        .formatted(
                                                broker,
                                                link.address(),
                                                lane.node().host(),
                                                lane.node().port())
                                : SourceErrors.message(link.address(), refused),
                        some);
                leaders.requestUpdate();
            }
        });
    }

    private List<SourceConnection> connectionsTo(int broker) {
        Node node = leaders.node(broker);
        List<SourceConnection> made = new ArrayList<>(CONNECTIONS + PARALLEL_CONNECTIONS);
        for (int lane = 0; node != null && lane < CONNECTIONS + PARALLEL_CONNECTIONS; lane++) {
            made.add(new SourceConnection(broker, new Node(nextNode++, node.host(), node.port())));
        }
        return made;
    }

    /** Returns the remaining fetch budget. */
    private long leftBytes() {
        long here = followed.values().stream()
                .mapToLong(mirror -> mirror.unappliedBytes() + mirror.ranges().bufferedBytes())
                .sum();
        return budgetBytes
                - here
                - connections.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(SourceConnection::requestedBytes)
                        .sum();
    }

    private void send(NetworkClient network, SourceConnection lane, List<MirrorFetchState> mirrors, long nowMs) {
        int maxBytes = (int) Math.min(lane.wantedBytes(), leftBytes());
        if (maxBytes < MIN_BYTES) {
            return; // Wait until some records have been appended.
        }
        List<PartitionFetch> wanted = new ArrayList<>(mirrors.size());
        for (MirrorFetchState mirror : mirrors) {
            FetchPoint point = mirror.next();
            if (point != null) {
                wanted.add(new PartitionFetch(mirror, point));
            }
        }
        sender.send(
                network,
                lane,
                wanted,
                throttle.maxRequestBytes(maxBytes),
                nowMs,
                (response, found) -> onResponse(network, lane, wanted, response, found));
    }

    private void onResponse(
            NetworkClient network,
            SourceConnection lane,
            List<PartitionFetch> wanted,
            ClientResponse response,
            Map<PartitionFetch, FetchResponseData.PartitionData> found) {
        if (!response.hasResponse()) {
            lane.failed();
            leaders.requestUpdate();
            if (response.versionMismatch() != null) {
                onUnreachable(SourceErrors.message(link.address(), response.versionMismatch()));
            }
            return;
        }
        int sizeBytes = 0;
        for (Map.Entry<PartitionFetch, FetchResponseData.PartitionData> entry : found.entrySet()) {
            PartitionFetch question = entry.getKey();
            if (!throttle.isPaused() && followed.get(question.mirror().partition()) == question.mirror()) {
                sizeBytes +=
                        responseHandler.handle(network, lane, question.mirror(), question.point(), entry.getValue());
            }
        }
        lane.onResponse(sizeBytes);
        throttle.received(sizeBytes, time.milliseconds());
        Errors error = ((FetchResponse) response.responseBody()).error();
        if (error != Errors.NONE) {
            onUnreachable(
                    SourceErrors.message(link.address(), error.exception()),
                    wanted.stream().map(PartitionFetch::mirror).toList());
        }
    }

    // ---- source cluster state

    private void onLeaders() {
        connections.entrySet().removeIf(entry -> {
            Node now = leaders.node(entry.getKey());
            return entry.getValue().stream()
                    .noneMatch(lane -> now != null
                            && lane.node().host().equals(now.host())
                            && lane.node().port() == now.port());
        });
    }

    private void onUnreachable(String why) {
        onUnreachable(why, List.copyOf(followed.values()));
    }

    private void onUnreachable(String why, List<MirrorFetchState> mirrors) {
        login.onConnectionFailure();
        mirrors.forEach(mirror -> mirror.partition().markStalled(why));
    }
}
