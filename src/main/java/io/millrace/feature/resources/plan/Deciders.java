package io.millrace.feature.resources.plan;

import io.millrace.common.Outcome;
import io.millrace.feature.resources.plan.Action.Decider;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.controller.security.QuotaDecisions;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaChange;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The controller's decisions that plans use. Stateless. */
final class Deciders {
    static final Decider<CreateTopic> CREATE_TOPICS =
            (controller, state, topics) -> controller.createTopics(state, topics, false);
    static final Decider<AddPartitions> ADD_PARTITIONS =
            (controller, state, topics) -> controller.addPartitions(state, topics, false);
    static final Decider<TopicSelector> DELETE_TOPICS = Controller::deleteTopics;
    static final Decider<AlterConfig> ALTER_CONFIGS =
            (controller, state, configs) -> controller.alterConfigs(state, configs, false);
    static final Decider<QuotaChange> ALTER_QUOTAS =
            (controller, state, quotas) -> allDone(QuotaDecisions.alter(state, quotas), quotas);
    static final Decider<AclEntry> ADD_ACLS = (controller, state, acls) -> allDone(AclDecisions.add(state, acls), acls);
    static final Decider<AclEntry> REMOVE_ACLS =
            (controller, state, acls) -> allDone(AclDecisions.remove(state, List.of(Set.copyOf(acls)::contains)), acls);

    private Deciders() {}

    private static Decision<List<Outcome<Boolean>>> allDone(Decision<?> decision, List<?> commands) {
        return new Decision<>(decision.changes(), Collections.nCopies(commands.size(), Outcome.done(true)));
    }
}
