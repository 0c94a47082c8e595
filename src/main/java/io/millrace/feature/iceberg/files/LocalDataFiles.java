package io.millrace.feature.iceberg.files;

import io.millrace.common.concurrent.Pacer;
import io.millrace.common.file.Directories;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.Mounts;
import io.millrace.feature.iceberg.parquet.BlockChecksums;
import io.millrace.feature.iceberg.parquet.CorruptDataFileException;
import io.millrace.feature.iceberg.parquet.read.ParquetReader;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.DataFileFactory.NewFile;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data files on this broker, in one directory per table UUID. A file is written once. Its name consists of the node IDs of its first replicas and a random UUID. Thread-safe because its only state is a concurrent set.
 */
public final class LocalDataFiles {
    private static final Logger log = LoggerFactory.getLogger(LocalDataFiles.class);
    private static final String DIRECTORY = "millrace.tables";
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_NAMED_REPLICAS = 10;
    private static final Pattern NAME = Pattern.compile("(\\d{1,10}(?:\\.\\d{1,10}){0,9})-[0-9a-f-]{36}\\.parquet");

    private final Path root;
    private final Mounts mounts;
    private final int nodeId;
    private final Supplier<UUID> random;
    private final DataFileReplicator replicator;
    private final Supplier<Pacer> pacers;

    /** Files that other brokers must not count as copies: they are not durable yet, or about to be deleted. */
    private final Set<Path> unlisted = ConcurrentHashMap.newKeySet();

    /** @param logDir the log directory that contains the tables directory */
    public LocalDataFiles(
            Path logDir,
            Mounts mounts,
            int nodeId,
            Supplier<UUID> random,
            DataFileReplicator replicator,
            Supplier<Pacer> pacers) {
        this.pacers = pacers;
        this.root = logDir.resolve(DIRECTORY);
        this.mounts = mounts;
        this.nodeId = nodeId;
        this.random = random;
        this.replicator = replicator;
    }

    /**
     * Returns the brokers that a file was first stored on, starting with the broker that wrote it. Empty if the name is not that of a data file.
     */
    public static List<Integer> replicas(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches()
                ? Arrays.stream(matcher.group(1).split("\\."))
                        .map(Integer::valueOf)
                        .toList()
                : List.of();
    }

    /**
     * Returns a factory for a table's new files. Once its stream is closed, a file is durable on this broker and on one
     * other replica, if it has any.
     *
     * @param copies the other brokers that replicate the files
     */
    public DataFileFactory fileFactory(String table, List<Integer> copies) {
        String holders = Stream.concat(Stream.of(nodeId), copies.stream())
                .limit(MAX_NAMED_REPLICAS)
                .map(String::valueOf)
                .collect(Collectors.joining("."));
        Path folder = root.resolve(table);
        return () -> {
            createDirectory(folder);
            String name = holders + "-" + random.get() + ".parquet";
            return replicator.wrap(table, new NewFile(name, new DurableFile(folder.resolve(name), pacers)));
        };
    }

    private void createDirectory(Path folder) throws IOException {
        mounts.requireMounted(FileReplacement.directoryOf(root));
        if (!Files.exists(folder)) {
            Directories.createWithoutParent(root);
            Directories.createWithoutParent(folder);
            FileReplacement.fsync(root);
            FileReplacement.fsync(FileReplacement.directoryOf(root));
        }
    }

    public boolean has(String table, String name) throws NoSuchFileException {
        return Files.exists(path(table, name));
    }

    /** Opens a temporary file for a replica fetched from another broker. {@link #commitReplica} makes it visible. */
    public OutputStream openReplica(String table, String name) throws IOException {
        createDirectory(root.resolve(table));
        return new DurableFile(tempPath(table, name), pacers);
    }

    private static void verify(String name, Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            ParquetReader.verify(
                    name, file.length(), (same, position, length) -> BlockChecksums.read(name, file, position, length));
        }
    }

    /** Makes a replica visible. A corrupt one fails with {@link CorruptDataFileException}, so that it replaces no intact copy. */
    public void commitReplica(String table, String name) throws IOException {
        verify(name, tempPath(table, name));
        Path file = path(table, name);
        unlisted.add(file);
        try {
            FileReplacement.move(tempPath(table, name), file);
        } finally {
            unlisted.remove(file);
        }
    }

    /** Returns the size in bytes of each of the table's files that other brokers may rely on, by name. */
    public Map<String, Long> sizes(String table) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String name : names(root.resolve(table))) {
            if (NAME.matcher(name).matches()) {
                Path file = path(table, name);
                // The length of a file that has just been deleted is 0.
                long sizeBytes = unlisted.contains(file) ? 0 : file.toFile().length();
                if (sizeBytes > 0) {
                    sizes.put(name, sizeBytes);
                }
            }
        }
        return sizes;
    }

    /** Asks other brokers whether they have copies of some files. */
    @FunctionalInterface
    public interface CopyCheck {
        boolean isConfirmed() throws IOException;
    }

    /**
     * Deletes files if other brokers confirm their copies, and returns whether it did. {@link #sizes} omits the files during
     * the check. Otherwise two brokers with different metadata could each rely on the other's copy, and delete both.
     */
    public boolean deleteIfCopied(String table, Collection<String> names, CopyCheck copies) throws IOException {
        Set<Path> files = new HashSet<>();
        for (String name : names) {
            files.add(path(table, name));
        }
        unlisted.addAll(files);
        try {
            if (!copies.isConfirmed()) {
                return false;
            }
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
            return true;
        } finally {
            unlisted.removeAll(files);
        }
    }

    private Path tempPath(String table, String name) throws NoSuchFileException {
        return Path.of(path(table, name) + ".part");
    }

    /** Fsyncs the file and its directory on close, because a commit that references the file relies on it. */
    private static final class DurableFile extends BufferedOutputStream {
        private final FileOutputStream file;
        private final Path path;
        private boolean closed;

        DurableFile(Path path, Supplier<Pacer> pacers) throws IOException {
            this(path, new NamedFile(path, pacers));
        }

        private DurableFile(Path path, FileOutputStream file) {
            super(file, BUFFER_BYTES);
            this.path = path;
            this.file = file;
        }

        @Override
        public void close() throws IOException {
            if (closed) {
                return;
            }
            closed = true;
            try {
                flush();
                file.getFD().sync();
            } finally {
                file.close();
            }
            FileReplacement.fsync(FileReplacement.directoryOf(path));
        }
    }

    /**
     * Deletes the file when a write fails, to free disk space, and adds the directory to the error, which the OS omits.
     * Fsyncs in small steps, so that acknowledgments do not wait behind a whole file.
     */
    private static final class NamedFile extends FileOutputStream {
        private final Supplier<Pacer> pacers;
        private final Path path;
        private long unsyncedBytes;

        NamedFile(Path path, Supplier<Pacer> pacers) throws IOException {
            super(path.toFile());
            this.pacers = pacers;
            this.path = path;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                super.write(bytes, offset, length);
                unsyncedBytes += length;
                Pacer pacer = pacers.get();
                if (unsyncedBytes >= pacer.stepBytes()) {
                    unsyncedBytes = 0;
                    getFD().sync();
                    pacer.pause();
                }
            } catch (IOException refused) {
                Files.deleteIfExists(path);
                throw new IOException("Cannot write to " + path.getParent() + ": " + refused.getMessage(), refused);
            }
        }
    }

    /**
     * Reads up to {@code maxBytes} of a file.
     *
     * @throws NoSuchFileException if the file does not exist
     */
    FilePart read(String table, String name, long position, int maxBytes) throws IOException {
        Path path = path(table, name);
        if (!Files.exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            long sizeBytes = file.length();
            int length = (int) Math.max(0, Math.min(maxBytes, sizeBytes - position));
            return new FilePart(sizeBytes, BlockChecksums.read(name, file, Math.min(position, sizeBytes), length));
        } catch (CorruptDataFileException corrupt) {
            log.warn("Cannot read {}. Delete it if another broker has a copy. {}", path, corrupt.getMessage());
            throw corrupt;
        }
    }

    private Path path(String table, String name) throws NoSuchFileException {
        if (replicas(name).isEmpty()) {
            throw new NoSuchFileException(name); // Also rejects characters that are invalid in a path.
        }
        Path path = root.resolve(table).resolve(name).normalize();
        if (path.getNameCount() != root.getNameCount() + 2 || !path.startsWith(root)) {
            throw new NoSuchFileException(name);
        }
        return path;
    }

    /** Returns the tables that have files on this broker. */
    public List<String> tables() throws IOException {
        return names(root);
    }

    /**
     * Deletes a table's unreferenced files that are older than {@code before}. The age limit protects files that are
     * being written.
     */
    public int deleteOrphans(String table, Set<String> named, Instant before) throws IOException {
        Path folder = root.resolve(table);
        int removed = 0;
        for (String name : names(folder)) {
            Path file = folder.resolve(name);
            if (!named.contains(name)
                    && Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                Files.deleteIfExists(file);
                removed++;
            }
        }
        if (named.isEmpty() && names(folder).isEmpty()) {
            Files.deleteIfExists(folder);
        }
        return removed;
    }

    private static List<String> names(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return new ArrayList<>();
        }
        List<String> names = new ArrayList<>();
        try (Stream<Path> children = Files.list(folder)) {
            children.forEach(child -> names.add(child.getFileName().toString()));
        }
        return names;
    }
}
