package io.millrace.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RawArgumentsTest {
    @Test
    void findsWhatWasTypedBehindTheWordsOfJava() {
        byte[] commandLine = "java\0-jar\0m.jar\0produce\0\0Zo\u00eb\0".getBytes(StandardCharsets.UTF_8);

        assertThat(RawArguments.of(commandLine, "produce", "", "Zo\uFFFD\uFFFD"))
                .containsExactly("produce", "", "Zo\u00eb");
    }

    @Test
    void leavesArgumentsAloneThatAreWhole() {
        String[] arguments = {"produce", "Zo\u00eb"};

        assertThat(RawArguments.of(arguments)).isSameAs(arguments);
    }
}
