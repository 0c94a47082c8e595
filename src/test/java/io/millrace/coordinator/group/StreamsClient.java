package io.millrace.coordinator.group;

import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Reply;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.TaskOffsets;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One thread of a Streams application that does what it is told. Owned by one test. */
final class StreamsClient {
    static final String GROUP = ClassicClient.GROUP;

    private final GroupDriver driver;
    private final String memberId;
    private final String processId;
    private StreamsTopology topology;
    private Optional<String> instanceId = Optional.empty();
    private TaskOffsets progress = TaskOffsets.UNCHANGED;
    private int epoch;
    private Tasks tasks = Tasks.NONE;

    StreamsClient(GroupDriver driver, String memberId, String processId, StreamsTopology topology) {
        this.driver = driver;
        this.memberId = memberId;
        this.processId = processId;
        this.topology = topology;
    }

    StreamsClient withInstance(String id) {
        instanceId = Optional.of(id);
        return this;
    }

    StreamsClient reports(Map<TaskId, Long> offsets) {
        progress = new TaskOffsets(Optional.of(offsets), Optional.empty());
        return this;
    }

    StreamsClient runs(StreamsTopology other) {
        topology = other;
        return this;
    }

    String memberId() {
        return memberId;
    }

    String processId() {
        return processId;
    }

    int epoch() {
        return epoch;
    }

    Tasks tasks() {
        return tasks;
    }

    /** Sends a heartbeat and obeys the answer. */
    Reply heartbeat() {
        Reply reply = send(epoch).reply();
        obey(reply);
        return reply;
    }

    void obey(Reply reply) {
        epoch = reply.memberEpoch();
        reply.tasks().ifPresent(told -> tasks = told);
    }

    /** Sends a heartbeat whose answer is lost. */
    void heartbeatInVain() {
        send(epoch).reply();
    }

    Pending<Reply> send(int memberEpoch) {
        boolean joins = memberEpoch == StreamsGroupHeartbeat.JOIN_EPOCH;
        return driver.send(new StreamsGroupHeartbeat(
                GROUP,
                memberId,
                memberEpoch,
                instanceId,
                Optional.empty(),
                joins ? 30_000 : -1,
                new ClientIdentity("app", "/127.0.0.1"),
                joins ? Optional.of(topology) : Optional.empty(),
                Optional.of(joins ? Tasks.NONE : tasks),
                joins ? Optional.of(processId) : Optional.empty(),
                Optional.empty(),
                joins ? Optional.of(new TreeMap<>()) : Optional.empty(),
                0,
                progress,
                false,
                false));
    }

    /** Loses everything, as after a crash or a fence. */
    void forget() {
        epoch = 0;
        tasks = Tasks.NONE;
    }

    Reply leave() {
        Reply reply = send(StreamsGroupHeartbeat.LEAVE_EPOCH).reply();
        forget();
        return reply;
    }
}
