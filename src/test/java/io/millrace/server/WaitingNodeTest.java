package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of a new cluster whose others are not there yet. */
class WaitingNodeTest {
    @Test
    void tellsWhomeverAsksForItsHealthWhatIsMissing(@TempDir Path dir) throws Exception {
        int http = FreePorts.next();
        String others = "127.0.0.1:" + FreePorts.next() + ",127.0.0.1:" + FreePorts.next();
        BrokerConfig config = BrokerConfig.defaults()
                .with("log.dirs", dir.toString())
                .with("listeners", "PLAINTEXT://127.0.0.1:0")
                .with("http.port", Integer.toString(http))
                .with("node.id", "7")
                .with("cluster", "127.0.0.1:" + FreePorts.next() + "," + others);
        ExecutorService starter = Executors.newSingleThreadExecutor();
        Future<MillraceBroker> start = starter.submit(() -> MillraceBroker.start(config, SystemClock.INSTANCE));
        try {
            HttpProbe probe = new HttpProbe("http://127.0.0.1:" + http);

            Await.untilAsserted(
                    "it names the nodes that are here",
                    () -> assertThat(probe.get("/ready").body())
                            .contains("waiting for the cluster metadata: 3 brokers are required", "[7]"));
        } finally {
            starter.shutdownNow(); // Its interrupt ends the start, which undoes what was done.
            Await.until("the start has ended", start::isDone);
        }
    }
}
