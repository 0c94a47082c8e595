package io.millrace.differential;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests with many topics, partitions, groups, members, ACLs or acknowledgments. */
final class LargeOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("large", LargeOperations::send),
            Operation.write("acknowledge-ranges", LargeOperations::acknowledgeRanges));

    /** The default of {@code group.share.partition.max.record.locks}, which bounds the ranges of one partition. */
    static final int MAX_RANGES = 2_000;

    private static final Pattern TOPIC_ID = Pattern.compile("id\\(([^)]*)\\)");
    private static final String PARTITION =
            "topics:[{topicId:id(@queue%1$s),partitions:[{acknowledgementBatches:[%2$s]}]}]";

    /** The responses to these describe the broker's disks and its own configs, so only their errors are compared. */
    private static final List<ApiKeys> ERRORS_ONLY = List.of(ApiKeys.DESCRIBE_LOG_DIRS, ApiKeys.CREATE_TOPICS);

    private LargeOperations() {}

    private static void send(Session session, Step step) {
        RequestTemplate template = RequestTemplate.named(step.argument("request"));
        if (template.body().contains("$producer") && !session.variables.containsKey("$producer")) {
            initProducer(session);
        }
        template.requests(step.anyInt("size", 1), body -> resolve(session, body))
                .forEach(request -> {
                    ApiMessage response = session.query(request, template.version(), ApiMessage.class);
                    if (ERRORS_ONLY.contains(template.key())) {
                        Observation.errors(response, template.version())
                                .forEach(error -> session.observe(template.key().name + ".errorCode", error.name()));
                    } else {
                        session.observe(response, template.version());
                    }
                    if (template.isSetup() && response instanceof CreateTopicsResponseData created) {
                        created.topics().forEach(topic -> session.learnTopic(topic.name(), topic.topicId()));
                    }
                });
        if (template.key().forwardable) {
            ConfigOperations.awaitMetadata(session);
        }
    }

    private static void initProducer(Session session) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(session.name("x"))
                .setTransactionTimeoutMs(900_000);
        var producer = session.query(request, 4, InitProducerIdResponseData.class);
        session.variables.put("$producer", Long.toString(producer.producerId()));
        session.variables.put("$epoch", Short.toString(producer.producerEpoch()));
    }

    private static String resolve(Session session, String body) {
        String text = body.replace("@", session.name(""));
        for (Map.Entry<String, String> variable : session.variables.entrySet()) {
            text = text.replace(variable.getKey(), variable.getValue());
        }
        return TOPIC_ID.matcher(text).replaceAll(topic -> "'" + session.topicId(topic.group(1)) + "'");
    }

    /** Acquires records, and acknowledges each as a range of its own: first by releasing it, then by accepting it. */
    private static void acknowledgeRanges(Session session, Step step) {
        int size = step.anyInt("size", 1);
        String queue = session.name("queue" + size);
        ConfigOperations.set(
                session, ConfigResource.Type.GROUP, queue, "share.auto.offset.reset", OpType.SET, "earliest", false);
        TopicOperations.create(session, TopicOperations.topic(queue, 1, Map.of()), 7, false);
        ask(
                session,
                ApiKeys.PRODUCE,
                size,
                "{acks:-1,timeoutMs:60000,topicData:[{topicId:id(@queue%1$s),partitionData:[{records:%1$s}]}]}"
                        .formatted(size));
        String member = "groupId:'@queue%1$s',memberId:'AAAAAAAAAAAAAAAAAAAAAw'".formatted(size);
        String join = "{" + member + ",subscribedTopicNames:['" + queue + "']}";
        Session.poll(
                "the member has its partition",
                () -> (ShareGroupHeartbeatResponseData) ask(session, ApiKeys.SHARE_GROUP_HEARTBEAT, 1, join),
                joined -> joined.assignment() != null
                        && !joined.assignment().topicPartitions().isEmpty());

        String fetch =
                "{" + member + ",shareSessionEpoch:%s,maxWaitMs:%s,minBytes:1,maxRecords:2000,batchSize:2000,%s}";
        String open = fetch.formatted(0, 10_000, PARTITION.formatted(size, ""));
        ApiMessage acquired = Session.poll(
                "the member has acquired records",
                () -> (ShareFetchResponseData) ask(session, ApiKeys.SHARE_FETCH, 1, open),
                response -> response.responses().stream()
                        .anyMatch(topic ->
                                !topic.partitions().get(0).acquiredRecords().isEmpty()));
        session.observe(acquired, ApiKeys.SHARE_FETCH.latestVersion());

        String released = PARTITION.formatted(size, "<{firstOffset:#,lastOffset:#,acknowledgeTypes:[2]}>");
        String accepted = PARTITION.formatted(size, "<{firstOffset:#,lastOffset:#,acknowledgeTypes:[1]}>");
        call(session, ApiKeys.SHARE_ACKNOWLEDGE, size, "{" + member + ",shareSessionEpoch:1," + released + "}");
        var again =
                (ShareFetchResponseData) ask(session, ApiKeys.SHARE_FETCH, 1, fetch.formatted(2, 10_000, "topics:[]"));
        // How the records are divided into ranges is up to the broker.
        session.observe(
                "acquiredAgain",
                again.responses().stream()
                        .flatMap(topic -> topic.partitions().get(0).acquiredRecords().stream())
                        .mapToLong(range -> range.lastOffset() - range.firstOffset() + 1)
                        .sum());
        call(session, ApiKeys.SHARE_FETCH, size, fetch.formatted(3, 0, accepted));
        call(session, ApiKeys.SHARE_ACKNOWLEDGE, 1, "{" + member + ",shareSessionEpoch:-1}");
    }

    private static void call(Session session, ApiKeys key, int size, String body) {
        session.observe(ask(session, key, size, body), key.latestVersion());
    }

    private static ApiMessage ask(Session session, ApiKeys key, int size, String body) {
        ApiMessage request = new RequestTemplate(key.name, key, key.latestVersion(), body)
                .requests(size, text -> resolve(session, text))
                .findFirst()
                .orElseThrow();
        return session.query(request, key.latestVersion(), ApiMessage.class);
    }
}
