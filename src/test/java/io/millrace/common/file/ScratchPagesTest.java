package io.millrace.common.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchPagesTest {
    @Test
    void pagesAreUsableOnAnyThreadUntilTheyAreUnmapped(@TempDir Path directory) throws Exception {
        LongBuffer page;
        try (ScratchPages pages = new ScratchPages(directory.resolve("pages"), 512)) {
            page = pages.allocate().put(511, 7);
            assertThat(CompletableFuture.supplyAsync(() -> page.get(511)).get()).isEqualTo(7);
        }

        assertThatThrownBy(() -> page.get(511)).isInstanceOf(IllegalStateException.class);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void allocatesNothingOnceClosed(@TempDir Path directory) throws IOException {
        ScratchPages pages = new ScratchPages(directory.resolve("pages"), 512);
        pages.allocate();

        pages.close();
        pages.close();

        assertThatThrownBy(pages::allocate).isInstanceOf(IOException.class);
    }
}
