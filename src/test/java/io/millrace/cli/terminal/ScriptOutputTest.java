package io.millrace.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptOutputTest {
    private record Named(String groupName) {}

    @Test
    void printsAnyNameAsOneLineOfJsonWithoutControlCodes() {
        String name = "a\n\"\\\u001b[2J\u007f\u009b\u202eé😀";
        CapturedConsole captured = new CapturedConsole("");

        captured.console().printJson(new Named(name));

        assertThat(captured.out()).matches("[ -~]+\\R");
        assertThat(new JsonObject(captured.out()).getString("group_name")).isEqualTo(name);
    }

    @Test
    void failsAndNamesTheBrokersThatDidNotRespond() {
        assertThatThrownBy(() -> CommandFailure.requireAllResponded(List.of(2, 3)))
                .hasMessageContainingAll("broker 2", "broker 3", "incomplete");
    }
}
