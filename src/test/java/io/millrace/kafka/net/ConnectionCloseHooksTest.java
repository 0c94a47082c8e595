package io.millrace.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionCloseHooksTest {
    private final List<String> said = new ArrayList<>();
    private final ConnectionCloseHooks connectionCloseHooks = new ConnectionCloseHooks();

    @Test
    void runsTheOldestActionEarlyWhenThereAreTooMany() {
        ConnectionCloseHooks limited = new ConnectionCloseHooks();
        List<Integer> ran = new ArrayList<>();

        IntStream.rangeClosed(0, ConnectionCloseHooks.MAX_ACTIONS).forEach(key -> limited.add(key, () -> ran.add(key)));

        assertThat(ran).containsExactly(0);
    }

    @Test
    void saysTheLatestForEachThingOnce() {
        connectionCloseHooks.add("a", () -> said.add("old"));
        connectionCloseHooks.add("b", () -> said.add("b"));
        connectionCloseHooks.add("a", () -> said.add("a"));

        connectionCloseHooks.run();
        connectionCloseHooks.run();

        assertThat(said).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void saysAtOnceWhatComesAfterTheEnd() {
        connectionCloseHooks.run();

        connectionCloseHooks.add("late", () -> said.add("late"));

        assertThat(said).containsExactly("late");
    }
}
