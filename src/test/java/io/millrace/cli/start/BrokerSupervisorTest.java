package io.millrace.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A process and its node, which may have to start again. */
class BrokerSupervisorTest {
    private final CapturedConsole console = new CapturedConsole("");
    private final CompletableFuture<String> firstIsDone = new CompletableFuture<>();
    private final List<KeptNode> nodes = List.of(new KeptNode(firstIsDone), new KeptNode(new CompletableFuture<>()));
    private final AtomicInteger starts = new AtomicInteger();
    private final BrokerSupervisor keeper = new BrokerSupervisor(
            console.console(), new JsonOption(), () -> nodes.get(starts.getAndIncrement()), new ManualClock(940));

    @Test
    void saysInOneLineWhereTheNodeIsAndHowLongItTook() {
        assertThat(BrokerSupervisor.readyLine(nodes.get(0), 940))
                .startsWith("Millrace ")
                .endsWith(" ready in 0.9 s: kafka 127.0.0.1:9092, kafka 10.0.0.1:9093, data ./data, /mnt/more");
    }

    @Test
    void stopsAndStartsANodeThatAsksForIt() throws InterruptedException {
        Thread process = runNode();
        firstIsDone.complete("membership was lost");
        Await.until(
                "it runs again",
                () -> console.out()
                                .lines()
                                .filter(line -> line.contains("ready"))
                                .count()
                        == 2);

        assertThat(nodes.get(0).stops()).isEqualTo(1);
        assertThat(nodes.get(1).stops()).isZero();
        assertThat(console.err()).contains("restarting automatically: membership was lost.");
        assertThat(keeper.shutdown()).contains(ExitCode.OK);
        assertThat(nodes.get(1).stops()).isEqualTo(1);
        end(process);
    }

    @Test
    void stopsANodeOnceOnly() throws InterruptedException {
        Thread process = runNode();

        assertThat(keeper.shutdown()).contains(ExitCode.OK);
        assertThat(keeper.shutdown()).isEmpty();
        assertThat(nodes.get(0).stops()).isEqualTo(1);
        end(process);
    }

    private Thread runNode() {
        Thread process = new Thread(
                () -> {
                    try {
                        keeper.run(0);
                    } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                    }
                },
                "process");
        process.start();
        Await.until("it runs", () -> console.out().contains("ready"));
        return process;
    }

    private static void end(Thread process) throws InterruptedException {
        process.interrupt();
        process.join();
    }
}
