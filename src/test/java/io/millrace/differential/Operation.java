package io.millrace.differential;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * What a step does on one broker. An operation that changes state returns only when the change has taken effect.
 *
 * @param readOnly whether it can be repeated until both brokers agree
 */
record Operation(String name, boolean readOnly, BiConsumer<Session, Step> action) {
    static Operation read(String name, BiConsumer<Session, Step> action) {
        return new Operation(name, true, action);
    }

    static Operation write(String name, BiConsumer<Session, Step> action) {
        return new Operation(name, false, action);
    }

    static Operation named(String name) {
        return Stream.of(
                        TopicOperations.ALL,
                        ProduceOperations.ALL,
                        FetchOperations.ALL,
                        TransactionOperations.ALL,
                        OffsetOperations.ALL,
                        ClassicGroupOperations.ALL,
                        ConsumerGroupOperations.ALL,
                        ConfigOperations.ALL,
                        CleanupOperations.ALL,
                        LargeOperations.ALL)
                .flatMap(List::stream)
                .filter(operation -> operation.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown operation: " + name));
    }
}
