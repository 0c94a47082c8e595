package io.millrace.kafka.api.data;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * Adds the current leader to Produce responses for clients that contacted the wrong broker, from version 10 (KIP-951).
 */
final class HintedProduceHandler implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private static final short LEADERS_SINCE = 10;

    private final ApiHandler<ProduceRequestData, ProduceResponseData> produce;
    private final ClusterView cluster;

    HintedProduceHandler(ApiHandler<ProduceRequestData, ProduceResponseData> produce, ClusterView cluster) {
        this.produce = produce;
        this.cluster = cluster;
    }

    @Override
    public Future<ProduceResponseData> handle(RequestContext context, ProduceRequestData request) {
        Future<ProduceResponseData> answer = produce.handle(context, request);
        return context.apiVersion() < LEADERS_SINCE
                ? answer
                : answer.map(response -> addLeaderHints(context, response));
    }

    private ProduceResponseData addLeaderHints(RequestContext context, ProduceResponseData response) {
        CurrentLeaders leaders = new CurrentLeaders(cluster.newestImage(), context);
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code()) {
                    leaders.of(topic.topicId(), topic.name(), partition.index())
                            .ifPresent(known -> partition
                                    .currentLeader()
                                    .setLeaderId(known.leader())
                                    .setLeaderEpoch(known.leaderEpoch()));
                }
            }
        }
        leaders.endpoints()
                .forEach(leader -> response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(leader.nodeId())
                                .setHost(leader.host())
                                .setPort(leader.port())
                                .setRack(leader.rack().orElse(null))));
        return response;
    }
}
