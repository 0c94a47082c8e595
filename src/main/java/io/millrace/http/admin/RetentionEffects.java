package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.config.TopicConfig;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.partition.service.ReadSource;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes the data that a config change would delete: records newly expired by retention, records subject to
 * compaction, and records that exist only in remote storage when tiering is disabled. Each broker checks the partitions
 * it leads. Thread-safe because it has no mutable state.
 */
public final class RetentionEffects {
    private static final BrokerCall<Overrides, List<LocalLoss>> HERE =
            BrokerCall.ofList("retention-effects", Overrides.class, LocalLoss.class);

    public record DataLoss(
            String topic,
            @OneOf({"delete", "compact", "store"}) String how,

            @Doc("With how=delete, the records that the next retention check deletes")
            long records,

            long bytes,
            @Doc("Whether records is an estimate") boolean recordsEstimated,

            @Doc("An estimate of the records that are past a limit, but are deleted later")
            long laterRecords,

            @Doc("What happens to the records, and when") String description) {}

    /** What one broker has found. */
    private record LocalLoss(String topic, String how, long records, long bytes, boolean counted, long laterRecords) {
        static LocalLoss of(TopicRegistration topic, String how, RecordAmount now, RecordAmount later) {
            return new LocalLoss(topic.name(), how, now.records(), now.bytes(), !now.estimated(), later.records());
        }

        LocalLoss plus(LocalLoss other) {
            return new LocalLoss(
                    topic,
                    how,
                    records + other.records,
                    bytes + other.bytes,
                    counted && other.counted,
                    laterRecords + other.laterRecords);
        }
    }

    public record DataLosses(
            List<DataLoss> losses,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    /** The new overrides of a topic ID or, without one, of a broker. */
    private record Overrides(
            @JsonInclude(NON_NULL) @Nullable String topic, int node, Map<String, String> overrides) {
        static Overrides of(MetadataChange change) {
            if (change instanceof TopicConfigChanged changed) {
                return new Overrides(changed.topicId().toString(), 0, changed.overrides());
            }
            BrokerConfigChanged changed = (BrokerConfigChanged) change;
            return new Overrides(null, changed.nodeId(), changed.overrides());
        }

        MetadataChange toChange() {
            return topic == null
                    ? new BrokerConfigChanged(node, overrides)
                    : new TopicConfigChanged(TopicId.parse(topic).orElseThrow(), overrides);
        }
    }

    private final ClusterView cluster;
    private final ConfigService configs;
    private final LeaderRecords records;
    private final Optional<ReadSource> readSource;
    private final ScatterGather nodes;

    public RetentionEffects(
            ClusterView cluster,
            ConfigService configs,
            LeaderRecords records,
            Optional<ReadSource> readSource,
            ScatterGather nodes) {
        this.readSource = readSource;
        this.cluster = cluster;
        this.configs = configs;
        this.records = records;
        this.nodes = nodes;
        nodes.serve(HERE, this::here);
    }

    /**
     * Returns the effects of a validated but uncommitted change: {@code losses} by topic and cause, and the brokers
     * that did not respond.
     */
    Future<DataLosses> of(MetadataChange change) {
        if (!(change instanceof TopicConfigChanged || change instanceof BrokerConfigChanged)) {
            return Future.succeededFuture(new DataLosses(List.of(), List.of())); // A view stores no records.
        }
        Function<TopicRegistration, TopicConfig> after = configs.effectiveAfter(change);
        return nodes.query(HERE, Overrides.of(change)).map(responses -> {
            Map<String, LocalLoss> topics = new TreeMap<>();
            responses.results().forEach(loss -> topics.merge(loss.topic() + " " + loss.how(), loss, LocalLoss::plus));
            List<DataLoss> losses = topics.values().stream()
                    .flatMap(loss ->
                            cluster
                                    .image()
                                    .topic(loss.topic())
                                    .map(topic -> describe(loss, after.apply(topic)))
                                    .stream())
                    .toList();
            return new DataLosses(losses, responses.unresponsive());
        });
    }

    private DataLoss describe(LocalLoss loss, TopicConfig then) {
        boolean deletes = loss.how().equals("delete");
        boolean estimated =
                !loss.counted() || (deletes && !then.retentionHoldKeys().isEmpty());
        RecordAmount amount = new RecordAmount(loss.records(), loss.bytes(), estimated);
        long checkIntervalMs = configs.effective().housekeeping().retentionCheckIntervalMs();
        String description = switch (loss.how()) {
            case "delete" ->
                LossDescriptions.ofRetention(loss.topic(), amount, loss.laterRecords(), then, checkIntervalMs);
            case "compact" -> LossDescriptions.ofCompaction(loss.topic(), amount);
            default -> LossDescriptions.ofRemoteStorage(loss.topic(), amount);
        };
        return new DataLoss(
                loss.topic(), loss.how(), loss.records(), loss.bytes(), estimated, loss.laterRecords(), description);
    }

    private Future<List<LocalLoss>> here(Overrides overrides) {
        Function<TopicRegistration, TopicConfig> after = configs.effectiveAfter(overrides.toChange());
        List<Future<LocalLoss>> losses = new ArrayList<>();
        for (TopicRegistration topic : cluster.image().topicsByName().values()) {
            TopicConfig now = configs.effective(topic);
            TopicConfig then = after.apply(topic);
            if (then.cleanupCompact() && !now.cleanupCompact()) {
                losses.add(records.all(topic).map(all -> LocalLoss.of(topic, "compact", all, RecordAmount.NONE)));
            }
            if (now.tier().enabled() && then.tier().deletesRemoteData()) {
                losses.add(Future.succeededFuture(
                        LocalLoss.of(topic, "store", records.remoteOnly(topic), RecordAmount.NONE)));
            }
            if (then.expiresMoreThan(now)) {
                losses.add(expiring(topic, now, then));
            }
        }
        return Future.all(losses)
                .map(all -> all.<LocalLoss>list().stream()
                        .filter(loss -> loss.records() + loss.laterRecords() > 0)
                        .toList());
    }

    private Future<LocalLoss> expiring(TopicRegistration topic, TopicConfig now, TopicConfig then) {
        if (readSource.isEmpty() || !now.tier().enabled()) {
            return records.expiring(topic, then)
                    .map(found -> LocalLoss.of(topic, "delete", found.now(), found.later()));
        }
        // A weaker hold can release everything that has already expired.
        TopicConfig kept = then.hold().holdsLessThan(now.hold())
                ? now.with("retention.ms", "-1").with("retention.bytes", "-1")
                : now;
        return readSource
                .get()
                .expiring(topic, kept, then)
                .map(amount -> LocalLoss.of(topic, "delete", amount, RecordAmount.NONE));
    }
}
