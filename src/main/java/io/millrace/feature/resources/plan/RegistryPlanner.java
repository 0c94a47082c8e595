package io.millrace.feature.resources.plan;

import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.resources.file.Declaration.RegistryScope;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Operation;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Plans the settings of the schema registry. Confined to the planner. */
record RegistryPlanner(Draft draft, SubjectRegistry registry, ResourceWorker worker) {
    /**
     * Plans the settings around the subjects. Making a scope writable comes first and making it read-only last. Configs
     * follow the schemas, because exported schemas may be older than them.
     */
    void planAround(Runnable subjects) {
        List<RegistryScope> scopes = draft.file().registry().stream()
                .filter(scope ->
                        draft.admits(target(scope), scope.line(), permission(Operation.DESCRIBE_CONFIGS, scope)))
                .toList();
        scopes.stream().filter(RegistryPlanner::isWritable).forEach(scope -> plan(scope, SubjectRegistry.MODE));
        subjects.run();
        for (RegistryScope scope : scopes) {
            scope.settings().keySet().stream()
                    .filter(key -> !key.equals(SubjectRegistry.MODE))
                    .forEach(key -> plan(scope, key));
        }
        scopes.stream().filter(scope -> !isWritable(scope)).forEach(scope -> plan(scope, SubjectRegistry.MODE));
    }

    private static boolean isWritable(RegistryScope scope) {
        return "READWRITE".equals(scope.settings().get(SubjectRegistry.MODE));
    }

    private void plan(RegistryScope scope, String key) {
        String wanted = scope.settings().get(key);
        String current = registry.settings(scope.name()).getOrDefault(key, SubjectRegistry.INHERIT);
        if (wanted != null && !isSame(key, current, wanted)) {
            draft.add(new Change(
                    target(scope),
                    scope.line(),
                    Verb.UPDATE,
                    key + " " + current + " -> " + wanted,
                    permission(Operation.ALTER_CONFIGS, scope),
                    new Action.Call(() -> worker.await(() -> registry.set(scope.name(), key, wanted)))));
        }
    }

    private static boolean isSame(String key, String current, String wanted) {
        boolean areObjects = SubjectRegistry.JSON_SETTINGS.contains(key) && !current.equals(SubjectRegistry.INHERIT);
        return areObjects ? new JsonObject(current).equals(new JsonObject(wanted)) : current.equals(wanted);
    }

    private RoutePermission permission(Operation operation, RegistryScope scope) {
        String topic = registry.topicOf(scope.name());
        return topic.isEmpty() ? RoutePermission.onCluster(operation) : RoutePermission.onTopic(operation, topic);
    }

    static Target target(RegistryScope scope) {
        return new Target("registry", scope.name());
    }
}
