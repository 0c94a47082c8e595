package io.millrace.model.change;

import static java.util.Objects.requireNonNull;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.model.write.TransactionSession;
import io.millrace.testkit.FatJarCluster;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.MetadataResponseData;

/**
 * Deletes the topic and restores it, which must abort its open transactions and change nothing else for readers. Meanwhile, another topic may have the name.
 */
public final class Restore implements Action {
    /** The states that the model can follow through a deletion. Views, tables, mirrors, schedules and share groups end or fail with their topic. */
    private static final String SURVIVING_STATES = "idempotent|plain|pipeline|.*-txn.*|group|http-group|stream-.*";

    @Override
    public void run(Life life, Random random) throws Exception {
        if (!life.states().keySet().stream().allMatch(name -> name.matches(SURVIVING_STATES))) {
            return;
        }
        String id = life.get(
                "the topic has an ID",
                () -> requireNonNull(life.admin()
                                .describeTopics(List.of(life.topic()))
                                .allTopicNames()
                                .get()
                                .get(life.topic()))
                        .topicId()
                        .toString());
        Http http = life.http(random);
        String path = "/admin/deleted-topics/" + life.topic() + "/restore?id=" + id;
        delete(life);
        life.retry("a deleted topic has all its records", () -> {
            var plan = http.post(path + "&dry_run=true", Map.of()).json();
            Life.expect(plan.getJsonArray("missing").isEmpty(), plan);
        });

        life.states().values().stream()
                .filter(TransactionSession.class::isInstance)
                .map(TransactionSession.class::cast)
                .forEach(TransactionSession::onDeleted);
        if (random.nextInt(3) == 0) {
            life.log("another topic has the name");
            life.createTemporary(new NewTopic(life.topic(), life.model().partitionCount(), (short) 1));

            delete(life);
        }

        life.log("restored " + http.post(path, Map.of()).body().replaceFirst(".*\"missing\":", ""));
        awaitOnAllBrokers(life, true);
    }

    private static void delete(Life life) {
        awaitOnAllBrokers(life, true);
        life.delete(life.topic());
        awaitOnAllBrokers(life, false);
    }

    static void awaitOnAllBrokers(Life life, boolean exists) {
        awaitOnAllBrokers(life, life.topic(), exists);
    }

    public static void awaitOnAllBrokers(Life life, String topic, boolean exists) {
        for (int broker : life.brokers().ids()) {
            life.retry("every broker learns whether the topic exists", () -> {
                MetadataResponseData metadata =
                        FatJarCluster.toldBy(life.brokers().node(broker), List.of(topic));
                Life.expect(exists == (metadata.topics().iterator().next().errorCode() == 0), metadata);
            });
        }
    }
}
