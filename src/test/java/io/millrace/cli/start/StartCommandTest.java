package io.millrace.cli.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.key.AccessKeys;
import io.millrace.testkit.ManualClock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class StartCommandTest {
    @Test
    void optionsOfAClusterAreShortForConfigKeys() {
        StartCommand command = new StartCommand(
                new CapturedConsole("").console(),
                request -> node(),
                request -> BrokerConfig.defaults(),
                new ManualClock(0));
        CommandLine.populateCommand(command, "--node-id", "2", "--cluster", "a:1,b:1");

        assertThat(command.request().settings()).isEqualTo(Map.of("node.id", "2", "cluster", "a:1,b:1"));
    }

    @Test
    void anOptionAndTheKeyItIsShortForAreNotBothGiven() {
        StartCommand command = new StartCommand(
                new CapturedConsole("").console(),
                request -> node(),
                request -> BrokerConfig.defaults(),
                new ManualClock(0));
        CommandLine.populateCommand(command, "--node-id", "2", "--set", "node.id=3");

        assertThatThrownBy(command::request)
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("--node-id is shorthand for --set node.id");
    }

    @Test
    void aclsEnablesTheAuthorizer() {
        StartCommand command = new StartCommand(
                new CapturedConsole("").console(),
                request -> node(),
                request -> BrokerConfig.defaults(),
                new ManualClock(0));

        CommandLine.populateCommand(command, "--listen", "127.0.0.1", "--acls");

        assertThat(command.request().settings())
                .isEqualTo(Map.of("authorizer.class.name", AccessKeys.STANDARD_AUTHORIZER));
    }

    private static RunningNode node() {
        return new KeptNode(new CompletableFuture<>());
    }
}
