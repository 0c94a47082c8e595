package io.millrace.feature.queues.http.queue;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import io.millrace.http.Problems;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives a group its {@link AutomaticDlq} when the application API creates it. The config is stored before the group exists, so no
 * crash leaves a queue without it. Used on the group's coordinator. Stateless.
 */
record QueueCreation(BrokerServices services, Function<String, ShareConfig> configs) {
    private static final String DLQ_TOPIC = "errors.deadletterqueue.topic.name";

    /** Runs a join, which creates the group unless it exists. */
    <T> Future<Outcome<T>> around(String groupId, Supplier<Future<Outcome<T>>> join) {
        if (services.cluster()
                .image()
                .dynamicConfigs()
                .groups()
                .getOrDefault(groupId, Map.of())
                .containsKey(DLQ_TOPIC)) {
            return join.get();
        }
        return services.groups()
                .submit(groupId, new ViewGroups(List.of(groupId)))
                .compose(found -> {
                    if (found instanceof Outcome.Done<ViewGroups.Reply>) {
                        return join.get();
                    }
                    return found.error().reason() == Reason.GROUP_ID_NOT_FOUND
                            ? create(groupId, join)
                            : Future.succeededFuture(new Outcome.Refused<>(found.error()));
                });
    }

    private <T> Future<Outcome<T>> create(String groupId, Supplier<Future<Outcome<T>>> join) {
        String topic = AutomaticDlq.topicOf(groupId, configs.apply(groupId).deadLetters());
        return alter(groupId, ConfigOperation.set(DLQ_TOPIC, topic))
                .compose(stored -> join.get())
                .compose(joined ->
                        isRejected(joined) ? removeUnusedConfig(groupId).map(joined) : Future.succeededFuture(joined));
    }

    /** Requests for groups that the coordinator rejects must not fill the metadata with configs. */
    private static boolean isRejected(Outcome<?> joined) {
        return joined instanceof Outcome.Refused<?> refused
                && (refused.error().reason() == Reason.GROUP_MAX_SIZE_REACHED
                        || refused.error().reason() == Reason.INVALID_REQUEST);
    }

    /** A concurrent request may have created the group before the limit was reached. That group must keep its DLQ. */
    private Future<?> removeUnusedConfig(String groupId) {
        return services.groups()
                .submit(groupId, new ViewGroups(List.of(groupId)))
                .compose(found -> found.fold(group -> false, error -> error.reason() == Reason.GROUP_ID_NOT_FOUND)
                        ? alter(groupId, new ConfigOperation(ConfigOperation.Kind.DELETE, DLQ_TOPIC, Optional.empty()))
                                .mapEmpty()
                        : Future.succeededFuture());
    }

    private Future<?> alter(String groupId, ConfigOperation operation) {
        AlterConfig command = new AlterConfig(new AlterConfig.GroupTarget(groupId), List.of(operation), false);
        return services.configs().alter(List.of(command), false).map(outcomes -> Problems.valueOf(outcomes.get(0)));
    }
}
