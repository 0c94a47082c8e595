package io.millrace.fault;

import static io.millrace.fault.history.RegisterHistory.NOTHING;

import java.util.Map;

/** Something in a cluster that keeps one value for each key, as clients use it. Each is used by one thread at a time. */
public interface Register extends AutoCloseable {
    /** Puts a value, or takes the key away with {@code NOTHING}; when it returns, this is to last. */
    void put(String key, String value) throws Exception;

    /** All keys with their values. */
    Map<String, String> read() throws Exception;

    /** What may follow a value, with a number that is new each time. */
    default String next(String value, int number) {
        return Integer.toString(number);
    }

    @Override
    default void close() {}

    /** One whose keys are there or not. */
    interface OfNames extends Register {
        String THERE = "there";

        @Override
        default String next(String value, int number) {
            return value.equals(NOTHING) ? THERE : NOTHING;
        }
    }
}
