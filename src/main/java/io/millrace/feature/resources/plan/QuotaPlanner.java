package io.millrace.feature.resources.plan;

import io.millrace.feature.resources.file.Declaration.Quota;
import io.millrace.feature.resources.file.QuotaReader;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Operation;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans client quotas. Stateless. */
final class QuotaPlanner {
    private static final String UNSET = "(none)";

    private QuotaPlanner() {}

    static void plan(Draft draft) {
        if (draft.file().quotas().isEmpty()) {
            return;
        }
        Map<QuotaEntity, Map<QuotaKind, Double>> current =
                draft.image().security().quotas().limits();
        Map<QuotaEntity, Quota> wanted = new LinkedHashMap<>();
        draft.file().quotas().get().forEach(quota -> wanted.put(quota.entity(), quota));
        RoutePermission describe = RoutePermission.onCluster(Operation.DESCRIBE_CONFIGS);
        if (draft.request().prune() && draft.admits(new Target("quotas", ""), 0, describe)) {
            current.keySet().stream()
                    .sorted(Comparator.comparing(QuotaEntity::describe))
                    .forEach(entity -> wanted.putIfAbsent(entity, new Quota(0, entity, Map.of())));
        }
        for (Quota quota : wanted.values()) {
            Target target = new Target("quota", quota.entity().describe());
            if (draft.admits(target, quota.line(), describe)) {
                compare(draft, target, quota, current.getOrDefault(quota.entity(), Map.of()));
            }
        }
    }

    private static void compare(Draft draft, Target target, Quota quota, Map<QuotaKind, Double> current) {
        List<QuotaChange.Op> operations = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (QuotaKind kind : QuotaKind.values()) {
            Optional<Double> before = Optional.ofNullable(current.get(kind));
            Optional<Double> after = Optional.ofNullable(quota.limits().get(kind));
            if (!before.equals(after) && (after.isPresent() || draft.request().prune())) {
                operations.add(new QuotaChange.Op(kind.kafkaName(), after));
                details.add(kind.kafkaName() + " " + shown(before) + " -> " + shown(after));
            }
        }
        if (operations.isEmpty()) {
            return;
        }
        List<QuotaChange.EntityComponent> entity = quota.entity().names().entrySet().stream()
                .map(part -> new QuotaChange.EntityComponent(part.getKey().kafkaName(), part.getValue()))
                .toList();
        Verb verb = current.isEmpty() ? Verb.CREATE : quota.limits().isEmpty() ? Verb.DELETE : Verb.UPDATE;
        boolean resets = verb == Verb.UPDATE
                && operations.stream().anyMatch(operation -> operation.rate().isEmpty());
        draft.add(new Change(
                target,
                quota.line(),
                verb,
                String.join(", ", details),
                resets ? List.of("Limits that the file does not list are removed.") : List.of(),
                RoutePermission.onCluster(Operation.ALTER_CONFIGS),
                new Action.Metadata<>(Deciders.ALTER_QUOTAS, new QuotaChange(entity, operations))));
    }

    private static String shown(Optional<Double> rate) {
        return rate.map(QuotaReader::format).orElse(UNSET);
    }
}
