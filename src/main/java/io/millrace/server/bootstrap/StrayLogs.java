package io.millrace.server.bootstrap;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.RecoveredLogs;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.lifecycle.LogPlan;
import io.millrace.partition.lifecycle.LogPlanner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the {@link LogPlan}s of a startup. It must run before any partition has an owner. Stateless.
 */
public final class StrayLogs {
    private static final Logger log = LoggerFactory.getLogger(StrayLogs.class);

    private StrayLogs() {}

    /**
     * Returns a listener that removes the strays of the first image. The cluster goes on while a broker starts, and
     * partition hosting removes only the logs that it has hosted. Subscribe it before that.
     */
    public static ImageListener inFirstImage(Vertx vertx, int nodeId, LogManager logs) {
        AtomicBoolean first = new AtomicBoolean(true);
        return delta -> first.getAndSet(false)
                ? vertx.executeBlocking(() -> {
                    plan(nodeId, logs, delta.current()).execute(logs.disposal(), local -> true);
                    return null;
                })
                : Future.succeededFuture();
    }

    private static LogPlan plan(int nodeId, LogManager logs, ClusterImage image) {
        return new LogPlanner(nodeId, image, logs.disposal()::find)
                .plan(logs.disposal().all());
    }

    /** Call once the plan's metadata changes are committed. */
    static void execute(StartupPlan plan, LogManager logs) throws IOException {
        for (LogPlan.Step step : plan.logs().steps()) {
            LocalLog local = step.log();
            PartitionLog open = logs.log(local.name())
                    .filter(found -> local.state() == LogLifecycle.State.OPEN)
                    .orElse(null);
            if (open != null && !open.topicId().equals(local.topicId())) {
                open.assignTopicId(local.topicId());
                log.warn(
                        "{}: {} had no topic ID. Wrote the ID of the topic with its name, {}",
                        local.name(),
                        local.directory(),
                        local.topicId());
            }
        }
        for (LogAdoption.FoundLog recovered : plan.evidence().logs().found(LocalLogs.Log::recovered)) {
            TopicPartition name = new TopicPartition(recovered.topic(), recovered.partition());
            RecoveredLogs.complete(logs.log(name).orElseThrow().directory());
            log.info("Recovered {} from a log that had been set aside. Its topic retains all records", name);
        }
        plan.logs()
                .execute(
                        logs.disposal(),
                        local -> plan.evidence()
                                .losses()
                                .isIntact(local, plan.after().image()));
    }

    /** Opens the kept logs of the topics that were restored while this broker was down, so that they do not count as missing. */
    static void restoreKept(BrokerConfig config, LogManager logs, ClusterImage image) {
        for (LogPlan.Step step : plan(config.nodeId(), logs, image).changes()) {
            if (step.next() == LogLifecycle.State.OPEN) {
                TopicRegistration topic = image.topic(step.log().topicId()).orElseThrow();
                TopicPartition name =
                        new TopicPartition(topic.name(), step.log().name().partition());
                if (logs.disposal().find(name).isEmpty()) { // Otherwise hosting restores it, once that log is gone.
                    restore(
                            logs,
                            name,
                            topic,
                            EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(config, image), topic));
                }
            }
        }
        logs.completeRestores();
    }

    private static void restore(LogManager logs, TopicPartition name, TopicRegistration topic, TopicConfig config) {
        try {
            logs.create(name, topic.id(), config);
        } catch (IOException failed) {
            log.warn("{}: failed to open the log of the restored topic, and will retry: {}", name, failed.toString());
        }
    }
}
