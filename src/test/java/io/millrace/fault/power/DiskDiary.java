package io.millrace.fault.power;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Everything that was done to the files below a directory, in order, and what was waited for to be on the disk. {@link AfterTheCut}
 * makes of it what a disk holds whose power went at any of these moments. Thread-safe because all of it happens under one lock.
 */
public final class DiskDiary {
    private final Path root;
    private final List<Entry> entries = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private long files;

    /** Something that was done. Immutable; nobody changes the bytes. */
    sealed interface Entry {}

    /** Bytes were written to a file, which has a number that stays when its name changes. */
    record Written(long file, long position, ByteBuffer bytes) implements Entry {}

    record Resized(long file, long sizeBytes) implements Entry {}

    /** All that was done to the file before entry {@code upTo} is on the disk. */
    record Forced(long file, int upTo) implements Entry {}

    /** A file or, without a number, a directory was made. */
    record Made(Path path, long file) implements Entry {}

    record Renamed(Path from, Path to) implements Entry {}

    record Deleted(Path path) implements Entry {}

    /** A directory was fsynced, which makes the name changes on its file system before entry {@code upTo} durable. */
    record ForcedNames(Path directory, int upTo) implements Entry {}

    static final long DIRECTORY = -1;

    /** A diary of what happens below an existing empty directory. */
    DiskDiary(Path root) {
        this.root = root;
    }

    boolean covers(Path path) {
        return path.startsWith(root);
    }

    Path root() {
        return root;
    }

    /** Something that is done to the disk. */
    interface Deed {
        void run() throws IOException;
    }

    /** Notes a change of names together with making it, so that the order is the true one. */
    void change(Entry entry, Deed deed) throws IOException {
        lock.lock();
        try {
            deed.run();
            entries.add(entry);
        } finally {
            lock.unlock();
        }
    }

    /** Notes a write or a new size before it happens: who waits for a force begins that behind it. */
    void note(Entry entry) {
        lock.lock();
        try {
            entries.add(entry);
        } finally {
            lock.unlock();
        }
    }

    long newFile() {
        lock.lock();
        try {
            return files++;
        } finally {
            lock.unlock();
        }
    }

    /** How much has happened; whoever asks behind an acknowledgement may rely on it from there on. */
    public int size() {
        lock.lock();
        try {
            return entries.size();
        } finally {
            lock.unlock();
        }
    }

    List<Entry> entries() {
        lock.lock();
        try {
            return List.copyOf(entries);
        } finally {
            lock.unlock();
        }
    }
}
