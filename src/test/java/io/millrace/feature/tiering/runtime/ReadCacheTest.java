package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadCacheTest {
    @Test
    void deletesOnlyTheChunksOfPurgedTopics(@TempDir Path directory) throws IOException {
        ReadCache cache = new ReadCache(new ManualClock(0), 1_000);
        ChunkFiles files = new ChunkFiles(OpenFiles.unlimited(FileOpener.SYSTEM));
        TopicId purged = new TopicId(1, 1);
        TopicId other = new TopicId(2, 2);
        for (TopicId id : List.of(purged, other)) {
            cache.add(
                    new ReadCache.ChunkKey("prefix/" + id + "/0/segment", 0),
                    files.write(directory.resolve(id.toString()), HostedNode.batch(10), "a chunk"));
        }

        cache.removeTopics(purged::equals);

        assertThat(directory.toFile().list()).containsExactly(other.toString());
        assertThat(cache.sizeBytes()).isEqualTo(HostedNode.batch(10).remaining());
    }
}
