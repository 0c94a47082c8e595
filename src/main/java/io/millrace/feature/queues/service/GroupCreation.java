package io.millrace.feature.queues.service;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.GroupOverrides;
import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.BrokerServices;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A group service that gives each share group its {@link GroupDefaults} when a command creates it. The configs are stored before the
 * group exists, so no crash leaves a group without them. Used on the group's coordinator. Stateless.
 */
public record GroupCreation(BrokerServices services, GroupDefaults defaults) implements GroupService {
    /** The errors that a retry does not resolve. */
    private static final Set<Reason> REJECTIONS = Set.of(
            Reason.GROUP_MAX_SIZE_REACHED, Reason.INVALID_REQUEST, Reason.INVALID_CONFIG, Reason.POLICY_VIOLATION);

    @Override
    public void onShareOffsetReset(String groupId, TopicPartition partition, long offset) {
        services.groups().onShareOffsetReset(groupId, partition, offset);
    }

    @Override
    public <R> Future<Outcome<R>> submit(String groupId, GroupCommand<R> command) {
        Map<String, String> missing = mayCreate(groupId, command) ? missingConfigs(groupId) : Map.of();
        if (missing.isEmpty()) {
            return services.groups().submit(groupId, command);
        }
        return view(groupId).compose(found -> {
            if (found instanceof Outcome.Done<ViewGroups.Reply>) {
                return services.groups().submit(groupId, command);
            }
            return found.error().reason() == Reason.GROUP_ID_NOT_FOUND
                    ? create(groupId, command, missing)
                    : Future.succeededFuture(found.<R>propagate());
        });
    }

    @Override
    public Future<Outcome<ListGroups.Reply>> list(ListGroups command) {
        return services.groups().list(command);
    }

    private static boolean mayCreate(String groupId, GroupCommand<?> command) {
        boolean creates = (command instanceof ShareGroupHeartbeat heartbeat
                        && heartbeat.memberEpoch() == ShareGroupHeartbeat.JOIN_EPOCH)
                || (command instanceof AlterSharedTopics alter && !alter.added().isEmpty());
        return creates && !groupId.isBlank() && !InternalGroups.contains(groupId);
    }

    private Map<String, String> missingConfigs(String groupId) {
        Map<String, String> own =
                services.cluster().image().dynamicConfigs().groups().getOrDefault(groupId, Map.of());
        return defaults.missingFrom(
                own,
                groupId,
                GroupOverrides.of(services.configs().effective(), own).deadLetters());
    }

    private <R> Future<Outcome<R>> create(String groupId, GroupCommand<R> command, Map<String, String> configs) {
        List<ConfigOperation> operations = configs.entrySet().stream()
                .map(config -> ConfigOperation.set(config.getKey(), config.getValue()))
                .toList();
        return alter(groupId, operations).compose(error -> {
            if (error.isPresent()) {
                Reason reason = error.get().reason();
                return Future.succeededFuture(Outcome.<R>refused(
                        REJECTIONS.contains(reason) ? reason : Reason.COORDINATOR_NOT_AVAILABLE,
                        "Failed to store the configs of the new share group: "
                                + error.get().message()));
            }
            return services.groups()
                    .submit(groupId, command)
                    .compose(outcome -> outcome.fold(done -> false, why -> REJECTIONS.contains(why.reason()))
                            ? removeUnused(groupId, configs.keySet()).map(outcome)
                            : Future.succeededFuture(outcome));
        });
    }

    /** Rejected groups must not fill the metadata. A concurrent request may have created the group, which then keeps its configs. */
    private Future<?> removeUnused(String groupId, Set<String> keys) {
        List<ConfigOperation> operations = keys.stream()
                .map(key -> new ConfigOperation(ConfigOperation.Kind.DELETE, key, Optional.empty()))
                .toList();
        return view(groupId)
                .compose(found -> found.fold(group -> false, error -> error.reason() == Reason.GROUP_ID_NOT_FOUND)
                        ? alter(groupId, operations).mapEmpty()
                        : Future.succeededFuture());
    }

    private Future<Outcome<ViewGroups.Reply>> view(String groupId) {
        return services.groups().submit(groupId, new ViewGroups(List.of(groupId)));
    }

    private Future<Optional<OperationError>> alter(String groupId, List<ConfigOperation> operations) {
        AlterConfig command = new AlterConfig(new AlterConfig.GroupTarget(groupId), operations, false);
        return services.configs()
                .alter(List.of(command), false)
                .map(outcomes -> outcomes.get(0).fold(change -> Optional.empty(), Optional::of));
    }
}
