package io.millrace.feature.backup.restore;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.RestoredDirectories;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.json.Doc;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.config.RestoreHold;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.retention.PartitionHold;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Begins, enforces, reports and ends the {@link RestoreHold}. Thread-safe because its only state is in the metadata. */
public final class ExpiryHold implements PartitionHold.Factory, AlertSource {
    public static final String PATH = "/admin/restore-hold";

    private static final Logger log = LoggerFactory.getLogger(ExpiryHold.class);

    private final Supplier<ClusterImage> image;
    private final Clock clock;

    /** The result of a release. */
    public record Released(
            @Doc("What retention may now delete; empty if nothing was kept")
            String released) {}

    public ExpiryHold(Supplier<ClusterImage> image, Clock clock) {
        this.image = image;
        this.clock = clock;
    }

    /** Records what has expired, if the broker is the first to use a backup. Call before it opens its metadata. */
    public static void beginAtFirstStart(BrokerConfig config, Clock clock) throws IOException {
        if (!RestoredDirectories.areUnused(config)) {
            return;
        }
        try (StandaloneClusterStore store = StandaloneClusterStore.open(config.primaryLogDir(), config.nodeId())) {
            ClusterImage restored = store.state().image();
            long nowMs = clock.nowMs();
            Expired expired = new Expired(config, restored, RestoredLogs.of(config.logDirs()), nowMs);
            RestoreHold hold = expired.isEmpty()
                    ? RestoreHold.NONE
                    : RestoreHold.starting(nowMs, expired.describe(), expired.endOffsets());
            List<MetadataChange> changes = new ArrayList<>();
            if (!hold.equals(RestoreHold.of(restored))) {
                changes.add(hold.toChange());
            }
            // The backup may be the last place that has a topic which was deleted shortly before it.
            restored.deletions().restorable().forEach((id, deleted) -> {
                if (deleted.restorableUntilMs() > 0 && deleted.restorableUntilMs() <= nowMs) {
                    changes.add(new MetadataChange.TopicSoftDeleted(
                            id, Optional.of(deleted.until(nowMs + RestoreHold.DURATION_MS))));
                }
            });
            if (!changes.isEmpty()) {
                store.commit(changes, restored.version());
            }
            if (!expired.isEmpty()) {
                log.warn("{}", notice(hold));
            }
        }
    }

    private static String notice(RestoreHold hold) {
        return hold.subject() + " of the restored backup are past their retention. They are kept until "
                + Instant.ofEpochMilli(hold.untilMs())
                + ". To keep them longer, raise retention.ms or offsets.retention.minutes. To delete them now, run 'millrace restore release'.";
    }

    @Override
    public List<LocalAlert> current() {
        RestoreHold hold = RestoreHold.of(image.get());
        return hold.isActive(clock.nowMs())
                ? List.of(new LocalAlert("restored_data_expired", notice(hold), Map.of(), false))
                : List.of();
    }

    public void addTo(RouteTable.Builder routes, MetadataCommands metadata) {
        routes.delete(
                        PATH,
                        onCluster(ALTER),
                        "Lets retention delete the records and offsets that had expired when a backup was restored")
                .destructive()
                .handle(
                        Released.class,
                        request -> metadata.submit(state -> {
                                    RestoreHold hold = RestoreHold.of(state.image());
                                    return hold.isActive(clock.nowMs())
                                            ? new Decision<>(
                                                    List.of(RestoreHold.NONE.toChange()), new Released(hold.subject()))
                                            : new Decision<>(List.of(), new Released(""));
                                })
                                .map(Problems::valueOf));
    }

    @Override
    public PartitionHold create(PartitionLog partitionLog) {
        return new OfPartition(partitionLog);
    }

    private final class OfPartition implements PartitionHold {
        private final PartitionLog partitionLog;

        OfPartition(PartitionLog partitionLog) {
            this.partitionLog = partitionLog;
        }

        /** No topic config asks for this hold. */
        @Override
        public String configKey() {
            return "";
        }

        /** A segment is not held if its records were deleted on request, or can be read from remote storage. */
        @Override
        public int deletableCount(
                List<RetentionHold.OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
            long uploadedEnd = remote.filter(
                            range -> partitionLog.config().tier().enabled() && !range.isTieringDisabled())
                    .map(RemoteLogRange::endOffset)
                    .orElse(0L);
            return countUnheld(expired, Math.max(partitionLog.logStartOffset(), uploadedEnd));
        }

        @Override
        public RetentionHold newRemoteHold() {
            return (expired, nowMs) -> countUnheld(expired, 0);
        }

        private int countUnheld(List<RetentionHold.OffsetRange> expired, long freeBelow) {
            long heldEnd = heldEnd();
            return (int) expired.stream()
                    .takeWhile(segment ->
                            segment.endOffset() <= freeBelow || Math.max(segment.baseOffset(), freeBelow) >= heldEnd)
                    .count();
        }

        private long heldEnd() {
            return RestoreHold.of(image.get())
                    .endOffset(
                            new PartitionId(
                                    partitionLog.topicId(),
                                    partitionLog.topicPartition().partition()),
                            clock.nowMs());
        }

        /** The backup still has the records, and a full disk would stop the restored applications. */
        @Override
        public boolean yieldsToDiskSpace() {
            return true;
        }

        @Override
        public void onGivenUp(long endOffset) {
            if (heldEnd() > partitionLog.logStartOffset()) {
                log.warn(
                        "{}: deleting the restored records before offset {}, because they are past their retention and the disk is low on space",
                        partitionLog.topicPartition(),
                        endOffset);
            }
        }
    }
}
