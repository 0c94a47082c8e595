package io.millrace.fault.power;

import io.millrace.testkit.ForwardingProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of the system, with a {@link DiskDiary} of those below one directory. A JVM that is started with
 * {@code -Djava.nio.file.spi.DefaultFileSystemProvider} and the name of this class has it for every path, so a whole node can be looked
 * at without a mount, or any right. Thread-safe.
 */
public final class DiaryProvider extends ForwardingProvider {
    /** Numbers of files that have a name, by the system's key for them. */
    private final Map<Object, Long> numbers = new ConcurrentHashMap<>();

    private volatile @Nullable DiskDiary diary;

    /** Called by the JDK, with the provider that it would have taken. */
    public DiaryProvider(FileSystemProvider real) {
        super(real);
    }

    /** Keeps a diary of an existing directory from now on, in a JVM that has this for every path. */
    public static DiskDiary watch(Path root) throws IOException {
        return watch(root, Map.of());
    }

    /**
     * As {@link #watch(Path)}, for a directory that a killed process left, some of which is still only in the page cache.
     *
     * @param durable the result of {@link AfterTheCut#durableContent}
     */
    public static DiskDiary watch(Path root, Map<String, byte[]> durable) throws IOException {
        return ((DiaryProvider) FileSystems.getDefault().provider()).keepDiary(root, durable);
    }

    /** What is there already is taken to be on the disk. */
    DiskDiary keepDiary(Path root) throws IOException {
        return keepDiary(root, Map.of());
    }

    DiskDiary keepDiary(Path root, Map<String, byte[]> durable) throws IOException {
        Path own = absolute(root);
        DiskDiary begun = new DiskDiary(own);
        try (Stream<Path> found = Files.walk(own)) {
            for (Path path : found.filter(path -> !path.equals(own)).toList()) {
                boolean isDirectory = Files.isDirectory(path);
                long number = isDirectory ? DiskDiary.DIRECTORY : begun.newFile();
                begun.note(new DiskDiary.Made(path, number));
                begun.note(new DiskDiary.ForcedNames(path, begun.size()));
                if (!isDirectory) {
                    numbers.put(key(path), number);
                    noteContent(
                            begun,
                            number,
                            Files.readAllBytes(path),
                            durable.get(own.relativize(path).toString()));
                }
            }
        }
        diary = begun;
        return begun;
    }

    private static void noteContent(DiskDiary diary, long file, byte[] cached, byte @Nullable [] durable) {
        diary.note(new DiskDiary.Written(file, 0, ByteBuffer.wrap(durable == null ? cached : durable)));
        diary.note(new DiskDiary.Forced(file, diary.size()));
        if (durable != null) {
            if (cached.length < durable.length) {
                diary.note(new DiskDiary.Resized(file, cached.length));
            }
            diary.note(new DiskDiary.Written(file, 0, ByteBuffer.wrap(cached)));
        }
    }

    private @Nullable DiskDiary diaryOf(Path path) {
        DiskDiary kept = diary;
        return kept != null && kept.covers(absolute(path)) ? kept : null;
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        Path own = absolute(path);
        DiskDiary kept = diaryOf(path);
        boolean writes = options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND);
        if (kept == null || (!writes && Files.isDirectory(own))) {
            FileChannel channel = real.newFileChannel(own, options, attributes);
            return kept == null ? channel : new DiaryChannel(channel, kept, DiskDiary.DIRECTORY, own, false);
        }
        FileChannel[] opened = new FileChannel[1];
        if (writes && Files.notExists(own)) {
            long number = kept.newFile();
            kept.change(new DiskDiary.Made(own, number), () -> {
                opened[0] = real.newFileChannel(own, options, attributes);
                numbers.put(key(own), number);
            });
        } else {
            if (options.contains(StandardOpenOption.TRUNCATE_EXISTING) && writes) {
                kept.note(new DiskDiary.Resized(number(own), 0));
            }
            opened[0] = real.newFileChannel(own, options, attributes);
        }
        return new DiaryChannel(
                Objects.requireNonNull(opened[0]), kept, number(own), own, options.contains(StandardOpenOption.APPEND));
    }

    private long number(Path own) throws IOException {
        return Objects.requireNonNull(numbers.get(key(own)), own::toString);
    }

    private static Object key(Path own) throws IOException {
        return Files.readAttributes(own, BasicFileAttributes.class).fileKey();
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        Path own = absolute(path);
        DiskDiary kept = diaryOf(path);
        if (kept == null) {
            real.createDirectory(own, attributes);
            return;
        }
        kept.change(new DiskDiary.Made(own, DiskDiary.DIRECTORY), () -> real.createDirectory(own, attributes));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        Path own = absolute(link);
        Path source = absolute(existing);
        DiskDiary kept = diaryOf(link);
        if (kept == null) {
            real.createLink(own, source);
            return;
        }
        kept.change(new DiskDiary.Made(own, number(source)), () -> real.createLink(own, source));
    }

    @Override
    public void delete(Path path) throws IOException {
        Path own = absolute(path);
        DiskDiary kept = diaryOf(path);
        if (kept == null) {
            real.delete(own);
            return;
        }
        kept.change(new DiskDiary.Deleted(own), () -> real.delete(own));
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        Path from = absolute(source);
        Path to = absolute(target);
        DiskDiary kept = diaryOf(source);
        if (kept == null) {
            real.move(from, to, options);
            return;
        }
        kept.change(new DiskDiary.Renamed(from, to), () -> real.move(from, to, options));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        if (diaryOf(target) == null) {
            real.copy(absolute(source), absolute(target), options);
            return;
        }
        if (Files.exists(absolute(target)) && !Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        Files.write(target, Files.readAllBytes(absolute(source)));
    }
}
