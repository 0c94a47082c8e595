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
import io.millrace.monitoring.LocalReplicas;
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
    private static final BrokerCall<Overrides, List<DataLoss>> HERE =
            BrokerCall.ofList("retention-effects", Overrides.class, DataLoss.class);

    public record DataLoss(
            String topic,
            @OneOf({"delete", "compact", "store"}) String how,
            long records,
            long bytes) {
        DataLoss plus(DataLoss other) {
            return new DataLoss(topic, how, records + other.records, bytes + other.bytes);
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
    private final LocalReplicas replicas;
    private final Optional<ReadSource> readSource;
    private final ScatterGather nodes;

    public RetentionEffects(
            ClusterView cluster,
            ConfigService configs,
            LocalReplicas replicas,
            Optional<ReadSource> readSource,
            ScatterGather nodes) {
        this.readSource = readSource;
        this.cluster = cluster;
        this.configs = configs;
        this.replicas = replicas;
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
        return nodes.query(HERE, Overrides.of(change)).map(responses -> {
            Map<String, DataLoss> topics = new TreeMap<>();
            responses.results().forEach(loss -> topics.merge(loss.topic() + " " + loss.how(), loss, DataLoss::plus));
            return new DataLosses(List.copyOf(topics.values()), responses.unresponsive());
        });
    }

    private Future<List<DataLoss>> here(Overrides overrides) {
        MetadataChange change = overrides.toChange();
        Function<TopicRegistration, TopicConfig> after = configs.effectiveAfter(change);
        List<Future<DataLoss>> losses = new ArrayList<>();
        for (TopicRegistration topic : cluster.image().topicsByName().values()) {
            TopicConfig now = configs.effective(topic);
            TopicConfig then = after.apply(topic);
            if (then.cleanupCompact() && !now.cleanupCompact()) {
                losses.add(Future.succeededFuture(loss(topic, "compact", replicas.leaderData(topic))));
            }
            if (now.tier().enabled() && then.tier().deletesRemoteData()) {
                losses.add(Future.succeededFuture(loss(topic, "store", replicas.remoteOnlyData(topic))));
            }
            if (then.expiresMoreThan(now)) {
                // A weaker hold can release everything that has already expired.
                TopicConfig kept = then.hold().holdsLessThan(now.hold())
                        ? now.with("retention.ms", "-1").with("retention.bytes", "-1")
                        : now;
                Future<RecordAmount> expiring = readSource
                        .filter(stored -> now.tier().enabled())
                        .map(stored -> stored.expiring(topic, kept, then))
                        .orElseGet(() -> replicas.expiring(topic, kept, then));
                losses.add(expiring.map(amount -> loss(topic, "delete", amount)));
            }
        }
        return Future.all(losses)
                .map(all -> all.<DataLoss>list().stream()
                        .filter(loss -> loss.records() > 0)
                        .toList());
    }

    private static DataLoss loss(TopicRegistration topic, String how, RecordAmount amount) {
        return new DataLoss(topic.name(), how, amount.records(), amount.bytes());
    }
}
