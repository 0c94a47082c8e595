package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.ResourceKind.GROUP;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.Errors;

/**
 * DeleteGroups (key 42), versions 0-3: v2 is flexible, v3 adds error messages. Deletes empty groups and their offsets.
 * A duplicate group gets one result, as in Kafka.
 */
final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequestData, DeleteGroupsResponseData> {
    private final GroupService groups;

    DeleteGroupsHandler(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public Future<DeleteGroupsResponseData> handle(RequestContext context, DeleteGroupsRequestData request) {
        List<Future<DeletableGroupResult>> deleted = request.groupsNames().stream()
                .distinct()
                .map(groupId -> context.isAuthorized(DELETE, GROUP, groupId)
                        ? groups.submit(groupId, new DeleteGroup(groupId)).map(outcome -> result(groupId, outcome))
                        : Future.succeededFuture(new DeletableGroupResult()
                                .setGroupId(groupId)
                                .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())))
                .toList();
        return Future.all(deleted).map(all -> {
            DeletableGroupResultCollection results = new DeletableGroupResultCollection(all.size());
            all.<DeletableGroupResult>list().forEach(results::add);
            return new DeleteGroupsResponseData().setResults(results);
        });
    }

    private static DeletableGroupResult result(String groupId, Outcome<DeleteGroup.Reply> outcome) {
        DeletableGroupResult result = new DeletableGroupResult()
                .setGroupId(groupId)
                .setErrorCode(ErrorCodes.of(outcome).code());
        return outcome instanceof Outcome.Refused<DeleteGroup.Reply> refused
                ? result.setErrorMessage(refused.error().message())
                : result;
    }
}
