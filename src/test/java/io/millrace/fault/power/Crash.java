package io.millrace.fault.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The files that a crash left.
 *
 * @param durable after a kill, the fsynced content of the files whose newer content is only in the page cache
 */
public record Crash(Path directory, Loss loss, Map<String, byte[]> durable) {
    /** Writes the files of the current moment into an empty directory. */
    public static Crash of(AfterTheCut after, Path directory, Loss loss, RandomGenerator random) throws IOException {
        after.writeTo(directory, loss, random, everything -> true);
        return new Crash(directory, loss, loss == Loss.NONE ? after.durableContent() : Map.of());
    }

    /** Records what happens to the files from now on. A later power cut can still lose what is only in the page cache. */
    public DiskDiary watch() throws IOException {
        return DiaryProvider.watch(directory, durable);
    }
}
