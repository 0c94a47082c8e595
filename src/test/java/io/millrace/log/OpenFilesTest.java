package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.FileSlice;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentIndexes;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
    private static final int MAX_OPEN = 16;

    private final Path directory;
    private final FailingDisk disk = new FailingDisk();
    private final OpenFiles files = new OpenFiles(disk, MAX_OPEN);

    OpenFilesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void servesMoreFilesThanMayBeOpen() throws IOException {
        List<SegmentFile> written = write(0, 100);

        for (int number = 0; number < written.size(); number++) {
            ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES);
            written.get(number).readFully(bytes, 0);

            assertThat(bytes.getInt(0)).isEqualTo(number);
            assertThat(files.openCount()).isLessThanOrEqualTo(MAX_OPEN);
        }
    }

    @Test
    void closesNoFileBeforeItsWritesAreOnDisk(@TempDir Path copy) throws IOException {
        List<SegmentFile> written = write(0, 100);
        LogFixture.copyTree(directory, copy);

        disk.losePower(directory, copy);

        assertThat(written.stream().filter(file -> !file.isOpen()))
                .hasSizeGreaterThanOrEqualTo(100 - MAX_OPEN)
                .allSatisfy(file ->
                        assertThat(copy.resolve(file.path().getFileName())).hasSize(Integer.BYTES));
    }

    @Test
    void reportsAFailedEarlyFsyncToTheNextFlush() throws IOException {
        SegmentFile first = write(0, 1).get(0);
        disk.forceFails = true;
        write(1, 100);
        disk.forceFails = false;

        assertThat(first.isOpen()).isFalse();
        assertThatThrownBy(() -> first.fsync(false)).hasMessageContaining("An earlier fsync of " + first.path());
    }

    @Test
    void cacheFilesAreClosedWithoutAnFsync() throws IOException {
        for (int number = 0; number < 100; number++) {
            SegmentFile chunk = SegmentFile.ofCache(files, directory.resolve(number + ".chunk"));
            chunk.create();
            chunk.write(ByteBuffer.allocate(1));
        }

        assertThat(files.openCount()).isLessThanOrEqualTo(MAX_OPEN);
        assertThat(disk.forces).isZero();
    }

    @Test
    void readersNeverFsync() throws IOException {
        List<SegmentFile> written = write(0, 100);
        int forces = disk.forces;

        for (SegmentFile file : written) {
            file.readFully(ByteBuffer.allocate(1), 0);
        }

        assertThat(disk.forces).isEqualTo(forces);
    }

    @Test
    void aSliceKeepsItsBytesWhenAnotherFileTakesTheName() throws IOException {
        SegmentFile first = write(0, 100).get(0);
        try (RecordSlice slice = slice(first)) {
            new LogSegment(0, first, SegmentIndexes.open(directory, 0, 1024, 1024), 1024, 0)
                    .delete(TestFiles.BY_LEADER);
            Files.write(first.path(), new byte[] {1, 1, 1, 1});
            write(100, 200);

            assertThat(RecordSlice.copyOf(slice).getInt()).isZero();
        }
        assertThat(first.isOpen()).isFalse();
    }

    @Test
    void slowSocketsKeepOnlyAShareOfTheFilesOpen() throws IOException {
        List<RecordSlice> slices =
                write(0, 100).stream().map(OpenFilesTest::slice).toList();
        List<RecordSlice> held = new ArrayList<>();

        for (RecordSlice slice : slices) {
            if (slice.mayKeepOpen()) {
                assertThat(slice.channel().size()).isEqualTo(Integer.BYTES);
                held.add(slice);
            }
        }
        write(100, 200);

        assertThat(held)
                .hasSize(MAX_OPEN / 4)
                .allSatisfy(slice -> assertThat(slice.channel().isOpen()).isTrue());
        assertThat(files.openCount()).isLessThanOrEqualTo(MAX_OPEN);
        held.get(0).close();
        assertThat(slices.get(99).mayKeepOpen()).isTrue();
    }

    @Test
    void closesIdleFilesWhenTheProcessIsOutOfDescriptors() throws IOException {
        AtomicInteger failures = new AtomicInteger();
        OpenFiles scarce = new OpenFiles(
                (path, options) -> {
                    if (failures.getAndSet(0) > 0) {
                        throw new FileSystemException(path.toString(), null, "Too many open files");
                    }
                    return FileOpener.SYSTEM.open(path, options);
                },
                MAX_OPEN);
        SegmentFile idle = new SegmentFile(scarce, directory.resolve("idle"), 0);
        idle.create();
        SegmentFile wanted = new SegmentFile(scarce, directory.resolve("wanted"), 0);
        failures.set(1);

        wanted.create();

        assertThat(idle.isOpen()).isFalse();
        assertThat(wanted.isOpen()).isTrue();
    }

    private static RecordSlice slice(SegmentFile file) {
        file.retain();
        return new FileSlice(file, 0, Integer.BYTES, Integer.BYTES);
    }

    /** Files that each hold their number. */
    private List<SegmentFile> write(int from, int to) throws IOException {
        List<SegmentFile> written = new ArrayList<>();
        for (int number = from; number < to; number++) {
            SegmentFile file = new SegmentFile(files, directory.resolve(number + ".log"), 0);
            file.create();
            file.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
            file.commitWrite(Integer.BYTES);
            written.add(file);
        }
        return written;
    }
}
