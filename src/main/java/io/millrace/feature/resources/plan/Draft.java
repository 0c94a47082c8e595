package io.millrace.feature.resources.plan;

import io.millrace.common.text.OneLine;
import io.millrace.feature.resources.file.Declaration;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterImage;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A plan under construction, with the request and the metadata that it is based on. Confined to the planner. */
final class Draft {
    private final PlanRequest request;
    private final ClusterImage image;
    private final List<Change> changes = new ArrayList<>();
    private final List<PlanError> errors = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final Map<String, Declaration.Topic> topics = new LinkedHashMap<>();
    private final Map<String, Declaration.Configs> groups = new LinkedHashMap<>();
    private final Set<String> spared = new HashSet<>();

    Draft(PlanRequest request, ClusterImage image) {
        this.request = request;
        this.image = image;
        request.declaration().topics().orElse(List.of()).forEach(topic -> topics.put(topic.name(), topic));
        request.declaration().groups().ifPresent(groups::putAll);
    }

    /** Returns the declared topics by name, to which {@link QueuePlanner} adds those of queues. */
    Map<String, Declaration.Topic> topics() {
        return topics;
    }

    /** Like {@link #topics}, for group configs. */
    Map<String, Declaration.Configs> groups() {
        return groups;
    }

    /** Exempts a topic from pruning, because it belongs to a queue. */
    void spare(String topic) {
        spared.add(topic);
    }

    boolean isSpared(String topic) {
        return spared.contains(topic);
    }

    PlanRequest request() {
        return request;
    }

    Declaration file() {
        return request.declaration();
    }

    ClusterImage image() {
        return image;
    }

    boolean canSeeTopic(String name) {
        return request.access().allows(Operation.DESCRIBE, ResourceKind.TOPIC, name);
    }

    /** Returns the topics whose views the caller may define. The controller's thread evaluates it. */
    Predicate<String> readableTopics() {
        Access access = request.access();
        return name -> access.allows(Operation.READ, ResourceKind.TOPIC, name);
    }

    /**
     * Returns whether to plan a resource. A missing permission is recorded as an error, and must be checked before the
     * resource is compared, because even an empty plan reveals its state.
     */
    boolean admits(Target target, int line, RoutePermission permission) {
        if (!request.selected().test(target)) {
            return false;
        }
        String principal = request.caller().principal();
        if (request.access().allows(permission.operation(), permission.kind(), permission.name())) {
            return true;
        }
        error(new PlanError(target, line, permission.denialMessage(principal)));
        return false;
    }

    void add(Change change) {
        if (admits(change.target(), change.line(), change.permission())) {
            changes.add(
                    change.target().type().equals(Target.TOPIC) && change.needsConfirmation()
                            ? image.topic(change.target().name())
                                    .map(topic -> change.about(topic.id().toString()))
                                    .orElse(change)
                            : change);
        }
    }

    void error(PlanError error) {
        if (request.selected().test(error.target())) {
            errors.add(error);
        }
    }

    void notice(String notice) {
        notices.add(OneLine.of(notice));
    }

    Plan toPlan() {
        return new Plan(List.copyOf(changes), List.copyOf(errors), List.copyOf(notices));
    }
}
