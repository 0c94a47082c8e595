package io.millrace.fault.windows;

import io.millrace.testkit.ForwardingProvider;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system's files, with the failures of the JDK's provider for Windows. It also rejects direct I/O, which only some volumes
 * support. It does not see mappings or the streams of {@code java.io}. Thread-safe.
 */
public final class WindowsLikeProvider extends ForwardingProvider {
    private static final Pattern INVALID_NAME =
            Pattern.compile("(?i).*[<>:\"|?*\\\\].*|.*[. ]|(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

    private final Map<FileChannel, Path> open = new HashMap<>();

    /** Called by the JDK for {@code -Djava.nio.file.spi.DefaultFileSystemProvider}. */
    public WindowsLikeProvider(FileSystemProvider real) {
        super(real);
    }

    private static Path checked(Path path, FileAttribute<?>... attributes) throws NoSuchFileException {
        Path file = absolute(path).normalize();
        if (file.startsWith("/proc") || file.startsWith("/sys")) {
            throw new NoSuchFileException(file.toString());
        }
        if (INVALID_NAME.matcher(String.valueOf(file.getFileName())).matches()) {
            throw new InvalidPathException(file.toString(), "Not a valid name on Windows");
        }
        for (FileAttribute<?> attribute : attributes) {
            checkAttribute(attribute.name());
        }
        return file;
    }

    private static void checkAttribute(String name) {
        if (name.startsWith("posix:") || name.startsWith("unix:")) {
            throw new UnsupportedOperationException(name);
        }
    }

    @Override
    public synchronized FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        Path file = checked(path, attributes);
        if (Files.isDirectory(file)) {
            throw new AccessDeniedException(file.toString());
        }
        if (options.stream().anyMatch(option -> option.toString().equals("DIRECT"))) {
            throw new UnsupportedOperationException("direct I/O");
        }
        FileChannel channel = real.newFileChannel(file, options);
        open.keySet().removeIf(known -> !known.isOpen());
        open.put(channel, file);
        return channel;
    }

    @Override
    public synchronized void move(Path source, Path target, CopyOption... options) throws IOException {
        Path from = checked(source);
        Path to = checked(target);
        open.keySet().removeIf(known -> !known.isOpen());
        if (Files.isDirectory(to)
                || open.containsValue(to)
                || (Files.isDirectory(from) && open.values().stream().anyMatch(file -> file.startsWith(from)))) {
            throw new AccessDeniedException(from.toString(), to.toString(), null);
        }
        real.move(from, to, options);
        open.replaceAll((channel, file) -> file.equals(from) ? to : file);
    }

    /** Current versions of NTFS release the name of a file at once, even while a channel has it open. */
    @Override
    public synchronized void delete(Path path) throws IOException {
        Path file = checked(path);
        real.delete(file);
        open.values().removeIf(file::equals);
    }

    @Override
    public synchronized void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        Path directory = checked(path, attributes);
        try (Stream<Path> siblings = Files.list(directory.resolve("..").normalize())) {
            if (siblings.map(Path::toString).anyMatch(directory.toString()::equalsIgnoreCase)) {
                throw new FileAlreadyExistsException(directory.toString());
            }
        }
        real.createDirectory(directory);
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        real.copy(checked(source), checked(target), options);
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        super.checkAccess(checked(path), modes);
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        return super.readSymbolicLink(checked(link));
    }

    @Override
    protected Set<String> attributeViews(Set<String> ofSystem) {
        return Set.of("basic", "dos", "acl", "owner", "user");
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type == PosixFileAttributeView.class ? null : super.getFileAttributeView(path, type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type == PosixFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return super.readAttributes(path, type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        checkAttribute(names);
        return super.readAttributes(path, names, options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        checkAttribute(name);
        super.setAttribute(path, name, value, options);
    }
}
