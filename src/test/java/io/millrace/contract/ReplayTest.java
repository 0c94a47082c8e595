package io.millrace.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the calls that the previous release's manual shows, from src/test/resources/contract/replay. */
@RequiresFeature({"balancer", "iceberg", "mirror", "queues", "resources", "schedules", "schemas", "search"})
@Tag("slow")
class ReplayTest {
    private static final List<String> FILES =
            List.of("topics", "groups", "schemas", "security", "commands", "mirror", "cluster", "application");

    /** Records the release on the class path. The argument is a directory. */
    public static void main(String[] args) throws Exception {
        System.setProperty(Script.RECORD_PROPERTY, "true");
        new ReplayTest().replay(Path.of(args[0]));
    }

    @Test
    void callsOfThePreviousReleaseStillWork(@TempDir Path dir) throws Exception {
        replay(dir);
    }

    private void replay(Path dir) throws Exception {
        List<String> differences = new ArrayList<>();

        for (String file : FILES) {
            differences.addAll(
                    file.equals("cluster") ? onCluster(dir.resolve(file)) : onBroker(file, dir.resolve(file)));
        }

        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences))
                .isEmpty();
    }

    /** A recording starts processes, because a cluster in this one depends on internal classes, which differ between releases. */
    private static List<String> onCluster(Path dir) throws Exception {
        if (Boolean.getBoolean(Script.RECORD_PROPERTY)) {
            try (FatJarCluster brokers = new FatJarCluster(dir, 3, Map.of())) {
                brokers.start(1, 2, 3);
                brokers.createTopics(new NewTopic("orders", 3, (short) 2));
                return new Replay(
                                "cluster",
                                new Script(new HttpProbe(brokers.node(1).http()), brokers.bootstrap()))
                        .run();
            }
        }
        try (ThreeHttpNodes brokers = new ThreeHttpNodes(dir)) {
            brokers.createTopic("orders", 3, 2);
            return new Replay("cluster", new Script(brokers.http(0), brokers.bootstrap())).run();
        }
    }

    private static List<String> onBroker(String file, Path dir) throws IOException {
        try (HttpNode broker = ContractTest.start(dir.resolve("data"));
                HttpNode source = file.equals("mirror") ? ContractTest.start(dir.resolve("source")) : null) {
            Script script = new Script(broker.http(), broker.bootstrap());
            if (source != null) {
                source.http().createTopic("orders", 1);
                source.http().produceNumbers("orders", 0, 1);
                script.with("source", source.bootstrap());
            }
            return new Replay(file, script).run();
        }
    }
}
