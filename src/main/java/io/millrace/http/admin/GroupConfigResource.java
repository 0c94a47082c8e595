package io.millrace.http.admin;

import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.proxy.ConfigChanges;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.service.ConfigService;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves the configs of a group, which need not exist yet. Thread-safe because it has no mutable state. */
public final class GroupConfigResource {
    private static final String PATH = "/admin/groups/{group}/configs";
    private static final String DLQ_TOPIC = "errors.deadletterqueue.topic.name";

    private final ClusterView cluster;
    private final ConfigService configs;

    public GroupConfigResource(ClusterView cluster, ConfigService configs) {
        this.cluster = cluster;
        this.configs = configs;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        PATH,
                        RequiredPermissions.onGroup(Operation.DESCRIBE_CONFIGS),
                        "Lists group configs with their value, default, source and documentation")
                .handleSync(ConfigList.class, request -> ConfigList.of(describe(request)));
        routes.patch(
                        PATH,
                        RequiredPermissions.onGroup(Operation.ALTER_CONFIGS),
                        "Alters group configs. A null value removes a config")
                .dryRun()
                .handle(ConfigPlan.Request.class, ConfigPlan.class, this::alter);
    }

    private List<ConfigValue> describe(ApiRequest request) {
        return Problems.valueOf(configs.describeGroup(request.pathParameter("group")));
    }

    private Future<ConfigPlan> alter(ApiRequest request, ConfigPlan.Request body) {
        AlterConfig command = body.toCommand(new AlterConfig.GroupTarget(request.pathParameter("group")));
        List<ConfigValue> before = describe(request);
        return configs.alter(List.of(command), request.dryRun()).map(outcomes -> {
            ConfigPlan plan = ConfigPlan.of(
                    command,
                    before,
                    configs.describeAfter(Problems.valueOf(outcomes.get(0)), request.permissions()::mayRead),
                    ConfigChanges.warnings(
                            body.configs(), dlqWarning(request, body.configs().get(DLQ_TOPIC))));
            return new ConfigPlan(request.dryRun(), plan.changes(), null, plan.warnings());
        });
    }

    private List<String> dlqWarning(ApiRequest request, @Nullable String name) {
        if (name == null || name.isEmpty()) {
            return List.of();
        }
        DeadLetterConfig dlq = GroupOverrides.of(configs.effective(), Map.of()).deadLetters();
        boolean usable = name.startsWith(dlq.namePrefix())
                && cluster.image()
                        .visibleTo(request.permissions().access())
                        .topic(name)
                        .map(topic -> configs.effective(topic).isDeadLetterTopic())
                        .orElse(dlq.createsTopics());
        return usable
                ? List.of()
                : List.of("Topic " + name
                        + " is not usable as a DLQ yet, so rejected records will wait. It must exist, have"
                        + " errors.deadletterqueue.group.enable=true, and start with '" + dlq.namePrefix() + "'.");
    }
}
