package io.millrace.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.contract.Replay.Break;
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

/** Replays the calls that earlier releases accepted, from src/test/resources/contract/replay. */
@RequiresFeature({"balancer", "iceberg", "mirror", "queues", "resources", "schedules", "schemas", "search"})
@Tag("slow")
class ReplayTest {
    private static final List<String> FILES =
            List.of("topics", "groups", "schemas", "security", "commands", "mirror", "cluster", "application");

    private interface Visitor {
        void visit(Replay replay, HttpProbe http) throws IOException;
    }

    /** Records the release on the class path. The arguments are a directory, the release and, optionally, some files. */
    public static void main(String[] args) throws Exception {
        System.setProperty(Script.RECORD_PROPERTY, "true");
        for (String file : args.length > 2 ? List.of(args).subList(2, args.length) : FILES) {
            withBrokers(
                    file,
                    Path.of(args[0], file),
                    (replay, http) -> replay.record(
                            args[1],
                            new VariantGenerator(http.get("/openapi.json").json())));
        }
    }

    @Test
    void callsThatSucceededStillDoUnlessTheManualListsThem(@TempDir Path dir) throws Exception {
        List<Correction> corrections = Correction.inManual();
        List<Break> breaks = new ArrayList<>();

        for (String file : FILES) {
            withBrokers(file, dir.resolve(file), (replay, http) -> breaks.addAll(replay.compare()));
        }

        List<String> unlisted = breaks.stream()
                .filter(found -> corrections.stream().noneMatch(correction -> correction.covers(found)))
                .map(found -> found.call() + " with " + found.variant() + "\n  " + found.difference())
                .toList();
        assertThat(unlisted)
                .withFailMessage(
                        "%d calls no longer work. Restore them. If the result was wrong, list them under '%s' in %s.%n%s",
                        unlisted.size(), Correction.HEADING, Correction.PAGE, String.join("\n", unlisted))
                .isEmpty();
        assertThat(corrections)
                .as("entries in %s whose calls have not changed", Correction.PAGE)
                .filteredOn(correction -> breaks.stream().noneMatch(correction::covers))
                .isEmpty();
    }

    private static void withBrokers(String file, Path dir, Visitor visitor) throws Exception {
        if (!file.equals("cluster")) {
            withBroker(file, dir, visitor);
        } else if (Boolean.getBoolean(Script.RECORD_PROPERTY)) {
            // A cluster in this process depends on internal classes, which differ between releases.
            try (FatJarCluster brokers = new FatJarCluster(dir, 3, Map.of())) {
                brokers.start(1, 2, 3);
                brokers.createTopics(new NewTopic("orders", 3, (short) 2));
                HttpProbe http = new HttpProbe(brokers.node(1).http());
                visitor.visit(new Replay(file, new Script(http, brokers.bootstrap())), http);
            }
        } else {
            try (ThreeHttpNodes brokers = new ThreeHttpNodes(dir)) {
                brokers.createTopic("orders", 3, 2);
                visitor.visit(new Replay(file, new Script(brokers.http(0), brokers.bootstrap())), brokers.http(0));
            }
        }
    }

    private static void withBroker(String file, Path dir, Visitor visitor) throws IOException {
        try (HttpNode broker = ContractTest.start(dir.resolve("data"));
                HttpNode source = file.equals("mirror") ? ContractTest.start(dir.resolve("source")) : null) {
            Script script = new Script(broker.http(), broker.bootstrap());
            if (source != null) {
                source.http().createTopic("orders", 1);
                source.http().produceNumbers("orders", 0, 1);
                script.with("source", source.bootstrap());
            }
            visitor.visit(new Replay(file, script), broker.http());
        }
    }
}
