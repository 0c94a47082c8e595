package io.millrace.feature.tiering;

import io.millrace.contract.ContractScenario;
import io.millrace.contract.Script;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The contract of a broker with tiered storage. */
public final class TieringContractScenario implements ContractScenario {
    @Override
    public void run(Path dir) throws IOException {
        try (MemoryStore store = new MemoryStore()) {
            Map<String, String> configs =
                    SmallInternalTopics.and(StoreServer.settings("http://127.0.0.1:" + store.port()));
            configs.put("remote.log.manager.task.interval.ms", "100");
            String[] settings = configs.entrySet().stream()
                    .flatMap(config -> Stream.of(config.getKey(), config.getValue()))
                    .toArray(String[]::new);
            try (HttpNode broker = HttpNode.start(dir, settings)) {
                new Script(broker.http(), broker.bootstrap()).run("tiering");
            }
        }
    }
}
