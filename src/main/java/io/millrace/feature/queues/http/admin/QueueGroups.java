package io.millrace.feature.queues.http.admin;

import io.millrace.common.Clock;
import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.feature.HttpContext;
import io.millrace.feature.queues.service.QueueCalls;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/** Reads, creates and deletes the share groups of queues, on their coordinators. Thread-safe because it has no mutable state. */
public final class QueueGroups implements QueueCalls {
    private static final BrokerCall<Name, Group> VIEW = BrokerCall.of("queue-group", Name.class, Group.class);
    private static final BrokerCall<Name, Group> CREATE = BrokerCall.of("queue-group-create", Name.class, Group.class);
    private static final BrokerCall<Removal, BrokerCall.None> DELETE =
            BrokerCall.of("queue-group-delete", Removal.class, BrokerCall.None.class);
    private static final BrokerCall<BrokerCall.None, List<Group>> SHARE_GROUPS =
            BrokerCall.ofList("queue-groups", BrokerCall.None.class, Group.class);
    private static final BrokerCall<OfTopic, List<Group>> READERS =
            BrokerCall.ofList("queue-topic-readers", OfTopic.class, Group.class);

    /** The member that joins a new group, and leaves it once the group has state for its topic. */
    private static final String CREATOR = "queue-create";

    private static final int CALL_TIMEOUT_MS = 5_000;

    /** The first group of a cluster waits for two internal topics. */
    private static final int RETRY_MS = 20_000;

    private static final int MAX_CONCURRENT_VIEWS = 64;

    private final Vertx vertx;
    private final Clock clock;
    private final HttpContext http;

    record Name(String group) {}

    record Removal(String group, boolean removeMembers) {}

    public QueueGroups(Vertx vertx, Clock clock, HttpContext http) {
        this.vertx = vertx;
        this.clock = clock;
        this.http = http;
        http.forwarded().register(VIEW, (name, caller) -> viewHere(name.group()));
        http.forwarded().register(CREATE, (name, caller) -> createHere(name.group()));
        http.forwarded().register(DELETE, (removal, caller) -> deleteHere(removal));
        http.brokers().serve(SHARE_GROUPS, none -> listHere(Set.of("share"), id -> !InternalGroups.contains(id)));
        http.brokers()
                .serve(
                        READERS,
                        query -> listHere(Set.of(), id -> mayRead(id, query.topic()))
                                .map(groups -> groups.stream()
                                        .filter(group -> group.topics().contains(query.topic()))
                                        .toList()));
    }

    @Override
    public Future<Group> findGroup(String name) {
        Problems.throwIfPresent(InternalGroups.changeError(name));
        if (http.services()
                .cluster()
                .image()
                .topic(InternalTopics.CONSUMER_OFFSETS)
                .isEmpty()) {
            return Future.succeededFuture(missing(name));
        }
        return call(name, VIEW, new Name(name)).map(group -> {
            if (group.exists() && !group.type().equalsIgnoreCase("share")) {
                throw new RequestRejectedException(
                        ProblemCode.ILLEGAL_STATE,
                        "Group '" + name + "' is not a share group, so no queue can have its name.");
            }
            return group;
        });
    }

    @Override
    public Future<?> createGroup(String name) {
        return call(name, CREATE, new Name(name));
    }

    @Override
    public Future<?> deleteGroup(String name, boolean removeMembers) {
        return call(name, DELETE, new Removal(name, removeMembers));
    }

    Future<Gathered<Group>> shareGroups() {
        return http.brokers().queryLeaders(SHARE_GROUPS, BrokerCall.NONE, InternalTopics.CONSUMER_OFFSETS);
    }

    @Override
    public Future<List<Group>> readersOf(String topic) {
        return http.brokers()
                .queryLeaders(READERS, new OfTopic(topic), InternalTopics.CONSUMER_OFFSETS)
                .map(readers -> {
                    if (!readers.unresponsive().isEmpty()) {
                        throw new RequestRejectedException(
                                ProblemCode.NOT_READY,
                                "Brokers " + readers.unresponsive()
                                        + " did not respond, so it is unknown whether other groups read topic " + topic
                                        + ". Retry, or keep the topic.");
                    }
                    return readers.results();
                });
    }

    @Override
    public Future<Optional<String>> dependentOf(TopicRegistration topic) {
        return http.dependents()
                .of(List.of(topic), CallerPermissions.INTERNAL)
                .map(dependents -> dependents.stream()
                        .map(TopicDependent::kind)
                        .filter(kind -> kind != TopicDependent.Kind.SCHEMA)
                        .findFirst()
                        .map(kind -> kind.name().toLowerCase(Locale.ROOT)));
    }

    /** Repeats a call while the coordinator is unavailable. */
    private <Q, R> Future<R> call(String name, BrokerCall<Q, R> call, Q argument) {
        return call(name, call, argument, new PollDeadline(vertx, clock, RETRY_MS));
    }

    private <Q, R> Future<R> call(String name, BrokerCall<Q, R> call, Q argument, PollDeadline deadline) {
        return http.services()
                .coordinators()
                .ofGroup(name)
                .compose(owner ->
                        http.forwarded().call(Problems.valueOf(owner).nodeId(), call, argument, CALL_TIMEOUT_MS))
                .recover(failure -> failure instanceof RequestRejectedException rejected
                                && rejected.problem().code().status() >= 500
                                && !http.services().cluster().isQuorumLost()
                                && deadline.remainingMs() > 0
                        ? deadline.pause().compose(due -> call(name, call, argument, deadline))
                        : Future.failedFuture(failure));
    }

    private Future<Group> viewHere(String name) {
        return http.services()
                .groups()
                .submit(name, new ViewGroups(List.of(name)))
                .map(found -> isNotFound(found)
                        ? missing(name)
                        : groupOf(Problems.valueOf(found).groups().get(0)));
    }

    private static Group missing(String name) {
        return new Group(name, "", List.of(), 0, false);
    }

    private static Group groupOf(GroupView view) {
        List<String> members = view.members().stream()
                .map(ViewGroups.MemberView::memberId)
                .filter(id -> !id.equals(CREATOR))
                .toList();
        int sessionless = (int) members.stream()
                .filter(id -> id.startsWith(ShareGroupHeartbeat.SESSIONLESS_PREFIX))
                .count();
        List<String> topics = view.partitions().stream()
                .map(partition -> partition.partition().topic())
                .distinct()
                .toList();
        return new Group(view.groupId(), view.type(), topics, members.size() - sessionless, sessionless > 0);
    }

    private static boolean isNotFound(Outcome<?> outcome) {
        return outcome.fold(done -> false, error -> error.reason() == Reason.GROUP_ID_NOT_FOUND);
    }

    /** A join, unlike setting offsets, cannot undo the progress of a worker that has joined meanwhile. */
    private Future<Group> createHere(String name) {
        return heartbeat(name, ShareGroupHeartbeat.JOIN_EPOCH)
                .map(Problems::valueOf)
                .compose(joined -> viewHere(name))
                .compose(group -> group.topics().contains(name)
                        // The leave fails if a concurrent creation has left. Otherwise, the member's session expires.
                        ? heartbeat(name, ShareGroupHeartbeat.LEAVE_EPOCH).map(group)
                        : Future.failedFuture(new RequestRejectedException(
                                ProblemCode.NOT_READY,
                                "The share group of queue '" + name
                                        + "' is not initialized yet. Repeat the request.")));
    }

    private Future<Outcome<ShareGroupHeartbeat.Reply>> heartbeat(String name, int epoch) {
        return http.mutatingServices()
                .groups()
                .submit(
                        name,
                        new ShareGroupHeartbeat(
                                name,
                                CREATOR,
                                epoch,
                                Optional.empty(),
                                new ClientIdentity(CREATOR, "/http"),
                                Optional.of(List.of(name))));
    }

    private Future<BrokerCall.None> deleteHere(Removal removal) {
        return http.mutatingServices()
                .groups()
                .submit(removal.group(), new DeleteGroup(removal.group(), removal.removeMembers()))
                .map(outcome ->
                        isNotFound(outcome) ? BrokerCall.NONE : Problems.valueOf(outcome.map(done -> BrokerCall.NONE)));
    }

    /** Most groups of a large cluster are idle, and their latest check shows that they do not read the topic. */
    private boolean mayRead(String groupId, String topic) {
        GroupSummary checked = http.services().groupDiagnostics().summaries().get(groupId);
        return checked == null || checked.members() > 0 || checked.topic(topic).isPresent();
    }

    private Future<List<Group>> listHere(Set<String> types, Predicate<String> wanted) {
        return http.services().groups().list(new ListGroups(Set.of(), types)).compose(listed -> {
            List<String> ids = Problems.valueOf(listed).groups().stream()
                    .map(ListGroups.ListedGroup::groupId)
                    .filter(wanted)
                    .toList();
            Collection<Group> groups = new ConcurrentLinkedQueue<>();
            return AsyncLoop.inBatches(
                            ids, MAX_CONCURRENT_VIEWS, id -> viewHere(id).map(groups::add))
                    .map(done -> List.copyOf(groups));
        });
    }
}
