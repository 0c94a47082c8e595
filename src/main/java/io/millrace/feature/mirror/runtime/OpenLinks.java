package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.feature.MirrorAdmission;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links that are open on this broker, and the mirror partitions that it leads. Applies each metadata image after
 * partition hosting has.
 *
 * <p>Modified on one context only; thread-safe for readers because the maps are concurrent.
 */
public final class OpenLinks implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(OpenLinks.class);

    private final int nodeId;
    private final HostedPartitions directory;
    private final MirrorSources sources;
    private final MirrorAdmission admission;
    private final Clock clock;
    private final Context context;
    private final LeaderEpochBumper epochBumper;
    private final Map<String, OpenLink> links = new ConcurrentHashMap<>();
    private volatile Runnable onChange = () -> {};
    private boolean stopped;

    /** Listeners get an image before the cluster view shows it, so a caller of {@link #reapply} may still have an older one. */
    private volatile @Nullable ClusterImage announced;

    /**
     * One link and the partitions that this broker mirrors over it. Thread-safe because the map is concurrent.
     *
     * @param source empty if the link's config is invalid
     */
    public record OpenLink(
            MirrorLink link,
            Optional<MirrorSource> source,
            Optional<String> error,
            Map<PartitionId, MirroredPartition> partitions,
            LinkHealth health) {
        private void close() {
            source.ifPresent(open -> {
                partitions.values().forEach(open::stopFetching);
                open.close();
            });
        }
    }

    public OpenLinks(
            Vertx vertx,
            int nodeId,
            HostedPartitions directory,
            MirrorSources sources,
            MetadataCommands metadata,
            MirrorAdmission admission,
            Clock clock) {
        this.admission = admission;
        this.nodeId = nodeId;
        this.directory = directory;
        this.sources = sources;
        this.clock = clock;
        this.context = vertx.getOrCreateContext();
        this.epochBumper = new LeaderEpochBumper(metadata, context);
    }

    /** The links by name; any thread. */
    public Map<String, OpenLink> links() {
        return Map.copyOf(links);
    }

    /** @throws MirrorSourceException if this broker has not opened the link yet */
    OpenLink require(String link) {
        OpenLink open = links.get(link);
        if (open == null) {
            throw new MirrorSourceException("Link '" + link + "' is not open on this broker.");
        }
        return open;
    }

    /** The source of a link; fails if the link is not open or its settings are invalid. */
    Future<MirrorSource> source(String link) {
        return Future.succeededFuture(link)
                .map(this::require)
                .map(open -> open.source()
                        .orElseThrow(
                                () -> new MirrorSourceException(open.error().orElseThrow())));
    }

    /** Registers a listener that runs after this broker applies an image that affects links or their topics. */
    void onChange(Runnable told) {
        onChange = told;
    }

    /** Opens a source for queries only, for a link that does not exist yet. */
    public MirrorSource openForPreview(MirrorLink link) {
        return sources.open(link, term -> {});
    }

    @Override
    @SuppressWarnings(
            "ReferenceEquality") // Images share unchanged parts; a deep comparison would cost more than it saves.
    public Future<Void> onImage(MetadataDelta delta) {
        ClusterImage current = delta.current();
        announced = current;
        // A mirror topic may be waiting for the logs of a deleted topic with its ID to be erased.
        boolean same = delta.previous().mirrors() == current.mirrors()
                && delta.previous().deletions() == current.deletions()
                && !affectsMirrorTopics(delta);
        boolean none = links.isEmpty() && current.mirrors().links().isEmpty();
        if (same || none) {
            return Future.succeededFuture();
        }
        // Metadata changes do not wait for mirroring to start.
        context.runOnContext(ignored -> {
            if (!stopped) {
                reconcile(newest(current));
                onChange.run();
            }
        });
        return Future.succeededFuture();
    }

    private static boolean affectsMirrorTopics(MetadataDelta delta) {
        return Stream.concat(
                        delta.deletedTopics().stream(),
                        delta.changedTopics().stream().map(TopicDelta::current))
                .anyMatch(topic -> delta.current().mirrors().topics().containsKey(topic.id()));
    }

    /** Applies an image again, because a partition whose log failed to open may be available by now. */
    void reapply(ClusterImage image) {
        context.runOnContext(ignored -> {
            if (!stopped) {
                reconcile(newest(image));
            }
        });
    }

    private ClusterImage newest(ClusterImage image) {
        ClusterImage last = announced;
        return last != null && last.version() > image.version() ? last : image;
    }

    /** Closes all connections. */
    public Future<Void> stop() {
        return Future.future(promise -> context.runOnContext(ignored -> {
            stopped = true;
            links.values().forEach(OpenLink::close);
            links.clear();
            promise.complete();
        }));
    }

    private void reconcile(ClusterImage image) {
        links.values().removeIf(open -> {
            MirrorLink now = image.mirrors().links().get(open.link().name());
            boolean gone = now == null || !now.source().equals(open.link().source());
            if (gone) {
                open.close();
            }
            return gone;
        });
        image.mirrors()
                .links()
                .forEach((name, link) -> links.compute(name, (key, open) -> {
                    OpenLink known = open == null ? open(link) : open;
                    return new OpenLink(link, known.source(), known.error(), known.partitions(), known.health());
                }));
        Map<String, Map<PartitionId, HostedPartition>> wanted = new HashMap<>();
        image.mirrors().topics().forEach((id, mirror) -> {
            if (mirror.mirroring()) {
                image.topic(id)
                        .ifPresent(topic -> topic.partitions().stream()
                                .filter(partition -> partition.leader() == nodeId)
                                .forEach(partition -> directory
                                        .find(id, partition.partition())
                                        .ifPresent(
                                                hosted -> wanted.computeIfAbsent(mirror.link(), link -> new HashMap<>())
                                                        .put(new PartitionId(id, partition.partition()), hosted))));
            }
        });
        links.forEach((name, open) -> {
            Map<PartitionId, HostedPartition> led = wanted.getOrDefault(name, Map.of());
            open.source()
                    .ifPresent(source -> source.setThrottle(
                            open.link().options().paused(), throttleShare(image, open.link(), led.size())));
            reconcile(open, led);
        });
    }

    /** Each broker's share of the throttle is proportional to the mirror partitions that it leads. */
    private static long throttleShare(ClusterImage image, MirrorLink link, int ledHere) {
        long throttle = link.options().maxBytesPerSecond();
        if (throttle == MirrorOptions.UNTHROTTLED) {
            return throttle;
        }
        int all = MirrorDecisions.mirroringTopics(image, link.name()).stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        return Math.max(1, (long) ((double) throttle * ledHere / Math.max(1, all)));
    }

    private OpenLink open(MirrorLink link) {
        try {
            return new OpenLink(
                    link,
                    Optional.of(sources.open(link, epochBumper::bump)),
                    Optional.empty(),
                    new ConcurrentHashMap<>(),
                    new LinkHealth(clock));
        } catch (MirrorSourceException unusable) {
            log.warn("Failed to open link {}: {}", link.name(), unusable.errorMessage());
            return new OpenLink(
                    link,
                    Optional.empty(),
                    Optional.of(unusable.errorMessage()),
                    new ConcurrentHashMap<>(),
                    new LinkHealth(clock));
        }
    }

    private void reconcile(OpenLink open, Map<PartitionId, HostedPartition> wanted) {
        if (open.source().isEmpty()) {
            return;
        }
        MirrorSource source = open.source().get();
        open.partitions().forEach((place, partition) -> {
            HostedPartition hosted = wanted.get(place);
            if (hosted == null || !partition.isOf(hosted)) {
                source.stopFetching(partition);
                open.partitions().remove(place);
            }
        });
        wanted.forEach((place, hosted) -> open.partitions().computeIfAbsent(place, first -> {
            MirroredPartition partition = new MirroredPartition(hosted, context, admission, clock);
            source.startFetching(partition);
            return partition;
        }));
    }
}
