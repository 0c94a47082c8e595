package io.millrace.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.millrace.testkit.SchemaRequests;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponseCollection;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashMultiCollection;
import org.junit.jupiter.api.Test;

/** Tests Millrace's {@link ImplicitLinkedHashMultiCollection} through Kafka's generated classes. */
class KeyedArraysTest {
    private final CreatableTopicCollection topics = new CreatableTopicCollection();

    @Test
    void keepsOrderAndDuplicatesAndFindsTheFirst() {
        List<CreatableTopic> added = List.of(topic("b", 1), topic("a", 2), topic("b", 3));

        topics.addAll(added);

        assertThat(topics).containsExactlyElementsOf(added).isEqualTo(topics.duplicate());
        assertThat(topics.find("b")).isSameAs(added.get(0));
        assertThat(topics.findAll("b")).containsExactly(added.get(0), added.get(2));
        assertThat(topics.find("c")).isNull();
    }

    @Test
    void lookupsSeeLaterChanges() {
        topics.addAll(List.of(topic("a", 1), topic("a", 2)));
        CreatableTopic first = topics.find("a");

        topics.remove(first);
        topics.add(topic("b", 3));

        assertThat(topics.find("a").numPartitions()).isEqualTo(2);
        topics.add(topic("c", 4));
        assertThat(topics.find("c").numPartitions()).isEqualTo(4);
    }

    @Test
    void elementBelongsToOneCollectionAsInKafka() {
        CreatableTopic topic = topic("a", 1);
        topics.add(topic);

        assertThat(new CreatableTopicCollection().add(topic)).isFalse();
        topics.clear();
        assertThat(new CreatableTopicCollection().add(topic)).isTrue();
    }

    @Test
    void findsEachOfManyCollidingKeysWithTwoFields() {
        var responses = new TopicProduceResponseCollection();
        int count = 60_000;

        for (int i = 0; i < count; i++) {
            String name = SchemaRequests.collidingName(i % 100);
            assertThat(responses.find(name, SchemaRequests.collidingId(i / 100)))
                    .isNull();
            responses.add(new TopicProduceResponse().setName(name).setTopicId(SchemaRequests.collidingId(i / 100)));
        }

        assertThat(responses).allMatch(response -> response.equals(responses.find(response)));
    }

    @Test
    void hasEveryMethodThatKafkaClientsCalls() {
        Set<String> called = new ClassFileImporter()
                .importPackages("org.apache.kafka.clients", "org.apache.kafka.common.requests").stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call ->
                                call.getTargetOwner().getName().matches("org.apache.kafka.common.message.*Collection"))
                        .map(call -> call.getTarget().getName())
                        .collect(Collectors.toSet());

        assertThat(Stream.of(CreatableTopicCollection.class.getMethods()).map(Method::getName))
                .containsAll(called);
        assertThat(called).contains("valuesSet");
    }

    private static CreatableTopic topic(String name, int partitions) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions);
    }
}
