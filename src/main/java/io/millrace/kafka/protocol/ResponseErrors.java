package io.millrace.kafka.protocol;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** Counts the error codes in a response as Kafka's brokers do: one for each entry that has a code, including NONE. Stateless. */
public final class ResponseErrors {
    /** Kafka's {@code FooResponse} knows where the codes of a {@code FooResponseData} are, but no factory wraps a message. */
    private static final ClassValue<Constructor<?>> WRAPPERS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> message) {
            return wrapperOf(message);
        }
    };

    private ResponseErrors() {}

    /** Reports errors with their counts. An error may be reported more than once. */
    public static void count(ApiMessage response, short version, ObjIntConsumer<Errors> counter) {
        // The hot paths avoid the map that Kafka's classes allocate.
        switch (response) {
            case ProduceResponseData produce -> {
                for (var topic : produce.responses()) {
                    for (var partition : topic.partitionResponses()) {
                        counter.accept(Errors.forCode(partition.errorCode()), 1);
                    }
                }
            }
            case FetchResponseData fetch -> {
                counter.accept(Errors.forCode(fetch.errorCode()), 1);
                for (var topic : fetch.responses()) {
                    for (var partition : topic.partitions()) {
                        counter.accept(Errors.forCode(partition.errorCode()), 1);
                    }
                }
            }
            case AlterConfigsResponseData alter ->
                // Kafka's class throws if the request named a resource twice.
                alter.responses().forEach(resource -> counter.accept(Errors.forCode(resource.errorCode()), 1));
            case AddPartitionsToTxnResponseData added -> {
                // Kafka's class takes quadratic time if topic names collide.
                if (added.resultsByTopicV3AndBelow().isEmpty()) {
                    counter.accept(Errors.forCode(added.errorCode()), 1);
                }
                countPartitions(added.resultsByTopicV3AndBelow(), counter);
                added.resultsByTransaction()
                        .forEach(transaction -> countPartitions(transaction.topicResults(), counter));
            }
            default -> wrap(response, version).errorCounts().forEach(counter::accept);
        }
    }

    private static void countPartitions(
            Iterable<AddPartitionsToTxnTopicResult> topics, ObjIntConsumer<Errors> counter) {
        for (var topic : topics) {
            for (var partition : topic.resultsByPartition()) {
                counter.accept(Errors.forCode(partition.partitionErrorCode()), 1);
            }
        }
    }

    private static AbstractResponse wrap(ApiMessage response, short version) {
        Constructor<?> wrapper = WRAPPERS.get(response.getClass());
        try {
            return (AbstractResponse)
                    (wrapper.getParameterCount() == 1
                            ? wrapper.newInstance(response)
                            : wrapper.newInstance(response, version));
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("failed to call " + wrapper, failure);
        }
    }

    private static Constructor<?> wrapperOf(Class<?> message) {
        String name = AbstractResponse.class.getPackageName() + "."
                + message.getSimpleName()
                        .replaceFirst("Data$", "")
                        .replace("OffsetForLeaderEpoch", "OffsetsForLeaderEpoch");
        List<List<Class<?>>> signatures = List.of(List.of(message), List.of(message, short.class));
        try {
            Constructor<?> wrapper = Arrays.stream(Class.forName(name).getDeclaredConstructors())
                    .filter(candidate -> signatures.contains(List.of(candidate.getParameterTypes())))
                    .min(Comparator.comparingInt(Constructor::getParameterCount))
                    .orElseThrow(() -> new IllegalStateException(name + " has no constructor for its message"));
            wrapper.setAccessible(true);
            return wrapper;
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("kafka-clients has no " + name, missing);
        }
    }
}
