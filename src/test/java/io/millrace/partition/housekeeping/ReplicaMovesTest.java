package io.millrace.partition.housekeeping;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.log.directory.FutureReplica;
import io.millrace.log.file.FileOpener;
import io.millrace.partition.HostedPartition;
import io.millrace.testkit.Await;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaMovesTest {
    private volatile boolean switching;
    private volatile boolean released;

    @Test
    void movesBackIfTheRequestArrivesDuringTheSwitch(@TempDir Path home) throws IOException {
        Path source = home.resolve("a");
        Path target = home.resolve("b");
        FileOpener pausingInSwitch = (path, options) -> {
            if (path.startsWith(target.resolve("orders-0"))) {
                switching = true;
                Await.until("the switch may continue", () -> released);
            }
            return FileChannel.open(path, options);
        };
        try (HostedNode node = new HostedNode(Path.of(source + "," + target), 1, pausingInSwitch)) {
            TopicId topic = node.createTopic("orders", 1, Map.of());
            node.appended(topic, 0);
            HostedPartition hosted = node.directory.all().iterator().next();
            await(node.moves.move(hosted, target));
            Await.until("the owner switches to the copy", () -> switching);
            FutureReplica copy = node.logs.moves().find(hosted.topicPartition()).orElseThrow();

            Future<Void> back = node.moves.move(hosted, source);
            Await.until("the request has arrived", copy::isCancelled);
            released = true;

            await(back);
            Await.until("no move is in progress", () -> node.logs.moves().all().isEmpty());
            assertThat(hosted.log().directory()).hasParent(source);
            assertThat(hosted.log().logEnd().offset()).isOne();
        }
    }
}
