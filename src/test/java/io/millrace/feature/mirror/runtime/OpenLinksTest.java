package io.millrace.feature.mirror.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.feature.MirrorAdmission;
import io.millrace.log.file.FileOpener;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenLinksTest {
    private static final MirrorSources UNUSABLE = (link, terms) -> {
        throw new MirrorSourceException("This test has no source.");
    };

    private static final MetadataCommands READ_ONLY = new MetadataCommands() {
        @Override
        public <R> Future<Outcome<R>> submit(Command<R> command) {
            return Future.failedFuture("no change is expected");
        }
    };

    @Test
    void staysPausedWhenItIsGivenTheImageFromBeforeThePause(@TempDir Path dir) throws IOException {
        MirrorLink link = new MirrorLink("east", Map.of(), NameFilter.ALL, NameFilter.ALL, 0);
        ClusterState running = ClusterState.empty(1).apply(List.of(new MirrorLinked(link)));
        ClusterState paused =
                running.apply(List.of(new MirrorLinked(link.with(link.options().withPaused(true)))));
        try (HostedNode node = new HostedNode(dir, 1, FileOpener.SYSTEM)) {
            Context context = node.vertx.getOrCreateContext();
            OpenLinks links = new OpenLinks(
                    node.vertx, 1, node.directory, UNUSABLE, READ_ONLY, MirrorAdmission.IMMEDIATE, new ManualClock(0));
            links.onImage(MetadataDelta.between(running.image(), paused.image()))
                    .await();

            links.reapply(running.image());

            Promise<Void> done = Promise.promise();
            context.runOnContext(ignored -> done.complete());
            done.future().await();
            assertThat(links.require("east").link().options().paused()).isTrue();
        }
    }
}
