package io.millrace.http.group;

import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The topology and task assignment of a Kafka Streams application whose tasks the broker assigns. */
record StreamsApplication(
        String groupId,
        String state,
        int epoch,
        int assignmentEpoch,
        String assignor,
        List<String> problems,
        @Nullable Topology topology,
        List<Instance> instances,
        List<Move> moves) {

    record Topology(int epoch, List<Part> parts) {}

    /** A subtopology. */
    record Part(
            String id,
            List<String> sources,
            List<String> repartitionSources,
            List<String> repartitionSinks,
            List<String> changelogs) {}

    /** A process and its stream threads. */
    record Instance(String instance, List<Member> members) {}

    record Member(
            String member,
            String client,
            String host,
            @Nullable String staticId,
            Map<String, String> tags,
            int epoch,
            List<String> active,
            List<Standby> standby,

            @Doc("Active tasks that the member is about to be assigned")
            List<String> pendingAssignment,

            @Doc("Active tasks that the member must revoke") List<String> pendingRevocation) {}

    record Standby(String task, @Nullable Long lag) {}

    record Move(String task, @Nullable String from, String to, long atMs, String reason) {}
}
