package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;

import io.millrace.common.ClientKeys;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.Locale;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;

/**
 * ListGroups (key 16), versions 0-5: v3 is flexible, v4 filters by state (KIP-518), v5 by type (KIP-848). Lists the
 * groups that this broker coordinates. No known difference from Kafka.
 */
final class ListGroupsHandler implements ApiHandler<ListGroupsRequestData, ListGroupsResponseData> {
    private final GroupService groups;

    ListGroupsHandler(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public Future<ListGroupsResponseData> handle(RequestContext context, ListGroupsRequestData request) {
        ListGroups list =
                new ListGroups(ClientKeys.copyOf(request.statesFilter()), ClientKeys.copyOf(request.typesFilter()));
        boolean all = context.access().allowsOnCluster(DESCRIBE);
        return groups.list(list).map(outcome -> {
            ListGroupsResponseData response = new ListGroupsResponseData();
            if (outcome instanceof Outcome.Done<ListGroups.Reply> done) {
                return response.setGroups(done.value().groups().stream()
                        .filter(group -> all || context.isAuthorized(DESCRIBE, GROUP, group.groupId()))
                        .map(ListGroupsHandler::listed)
                        .toList());
            }
            return response.setErrorCode(ErrorCodes.of(outcome).code());
        });
    }

    private static ListedGroup listed(ListGroups.ListedGroup group) {
        return new ListedGroup()
                .setGroupId(group.groupId())
                .setProtocolType(group.protocolType())
                .setGroupState(group.state())
                .setGroupType(group.type().toLowerCase(Locale.ROOT));
    }
}
