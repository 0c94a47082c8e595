package io.millrace.fault.power;

import io.millrace.fault.power.DiskDiary.Deleted;
import io.millrace.fault.power.DiskDiary.Entry;
import io.millrace.fault.power.DiskDiary.Forced;
import io.millrace.fault.power.DiskDiary.ForcedNames;
import io.millrace.fault.power.DiskDiary.Made;
import io.millrace.fault.power.DiskDiary.Renamed;
import io.millrace.fault.power.DiskDiary.Resized;
import io.millrace.fault.power.DiskDiary.Written;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What a disk holds after the power went, by the diary of what was done to it: what was forced, and of the rest what chance decides.
 * Names change in their order, as file systems with a journal keep it; each block of a file is written or not, and the file is as long as
 * the last one that is. Goes forward through the diary only; confined to one thread.
 */
public final class AfterTheCut {
    private static final int BLOCK_BYTES = 4096;
    private static final int PERMILLE = 1_000;

    private final DiskDiary diary;
    private final List<Entry> entries;
    private final Map<Long, Content> contents = new HashMap<>();
    private final Map<Path, Long> names = new TreeMap<>();
    /** For each file system, the name changes that have not been fsynced, with their places in the diary. */
    private final Map<String, List<Placed>> pendingNames = new TreeMap<>();

    private final boolean diskPerDirectory;

    private int at;

    private record Placed(int place, Entry entry) {}

    /** What of a file is on the disk, and what is not for certain. */
    private static final class Content {
        private byte[] bytes = new byte[0];
        private int length;
        private final List<Placed> pending = new ArrayList<>();

        Content() {}

        Content(Content other) {
            this.bytes = Arrays.copyOf(other.bytes, other.length);
            this.length = other.length;
        }

        void settle(int upTo) {
            int done = 0;
            while (done < pending.size() && pending.get(done).place < upTo) {
                if (pending.get(done).entry instanceof Written written) {
                    put(written.position(), written.bytes(), 0, written.bytes().limit());
                } else if (pending.get(done).entry instanceof Resized resized) {
                    resize((int) resized.sizeBytes());
                }
                done++;
            }
            pending.subList(0, done).clear();
        }

        void put(long position, ByteBuffer source, int from, int count) {
            int end = Math.toIntExact(position + count);
            resize(Math.max(length, end));
            source.get(from, bytes, (int) position, count);
        }

        void resize(int next) {
            if (next > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(next, bytes.length * 2));
            } else if (next < length) {
                Arrays.fill(bytes, next, length, (byte) 0);
            }
            length = next;
        }
    }

    /** For a diary whose directory is one file system. */
    public AfterTheCut(DiskDiary diary) {
        this(diary, false);
    }

    private AfterTheCut(DiskDiary diary, boolean diskPerDirectory) {
        this.diary = diary;
        this.entries = diary.entries();
        this.diskPerDirectory = diskPerDirectory;
    }

    /** For a diary in which each top-level directory is its own file system, so that an fsync in one does nothing for the others. */
    public static AfterTheCut withDiskPerDirectory(DiskDiary diary) {
        return new AfterTheCut(diary, true);
    }

    /** Goes on to a later moment. */
    public void moveTo(int moment) {
        for (; at < moment; at++) {
            Entry entry = entries.get(at);
            if (entry instanceof Written written) {
                content(written.file()).pending.add(new Placed(at, entry));
            } else if (entry instanceof Resized resized) {
                content(resized.file()).pending.add(new Placed(at, entry));
            } else if (entry instanceof Forced forced) {
                content(forced.file()).settle(forced.upTo());
            } else if (entry instanceof ForcedNames forced) {
                List<Placed> pending = pendingNamesBeside(forced.directory());
                while (!pending.isEmpty() && pending.get(0).place < forced.upTo()) {
                    rename(names, pending.remove(0).entry);
                }
            } else if (entry instanceof Made made) {
                pendingNamesBeside(made.path()).add(new Placed(at, entry));
            } else if (entry instanceof Deleted deleted) {
                pendingNamesBeside(deleted.path()).add(new Placed(at, entry));
            } else if (entry instanceof Renamed renamed) {
                pendingNamesBeside(renamed.from()).add(new Placed(at, entry));
            }
        }
    }

    private List<Placed> pendingNamesBeside(Path path) {
        String disk =
                diskPerDirectory ? diary.root().relativize(path).getName(0).toString() : "";
        return pendingNames.computeIfAbsent(disk, none -> new ArrayList<>());
    }

    private Content content(long file) {
        return contents.computeIfAbsent(file, none -> new Content());
    }

    private static void rename(Map<Path, Long> names, Entry change) {
        if (change instanceof Made made) {
            names.put(made.path(), made.file());
        } else if (change instanceof Deleted deleted) {
            names.remove(deleted.path());
        } else if (change instanceof Renamed renamed) {
            boolean isFile = names.getOrDefault(renamed.from(), DiskDiary.DIRECTORY) != DiskDiary.DIRECTORY;
            for (Path path : isFile ? List.of(renamed.from()) : List.copyOf(names.keySet())) {
                if (path.startsWith(renamed.from())) {
                    Path to =
                            renamed.to().resolve(renamed.from().relativize(path).toString());
                    names.put(path.equals(renamed.from()) ? renamed.to() : to, names.remove(path));
                }
            }
        }
    }

    /** Writes what is there when the power goes at this moment into an empty directory. */
    public void writeTo(Path target, RandomGenerator random) throws IOException {
        writeTo(target, Loss.SOME, random, everything -> true);
    }

    /** As {@link #writeTo(Path, RandomGenerator)}, with the given loss, and only the wanted files and directories. */
    public void writeTo(Path target, Loss loss, RandomGenerator random, Predicate<Path> wanted) throws IOException {
        for (Map.Entry<Path, Long> name : namesAfter(loss, random).entrySet()) {
            if (!wanted.test(name.getKey())) {
                continue;
            }
            Path path = target.resolve(relative(name.getKey()));
            if (name.getValue() == DiskDiary.DIRECTORY) {
                Files.createDirectories(path);
            } else {
                Content content = cut(content(name.getValue()), loss.kept(PERMILLE, random), random);
                Files.write(path, Arrays.copyOf(content.bytes, content.length));
            }
        }
    }

    /** Returns the fsynced content of each file that has later changes at this moment, by its relative path after {@link Loss#NONE}. */
    public Map<String, byte[]> durableContent() {
        Map<Path, Long> all = new TreeMap<>(names);
        pendingNames.values().forEach(pending -> pending.forEach(change -> rename(all, change.entry)));
        Map<String, byte[]> durable = new HashMap<>();
        all.forEach((path, file) -> {
            Content content = contents.get(file);
            if (content != null && !content.pending.isEmpty()) {
                durable.put(relative(path), Arrays.copyOf(content.bytes, content.length));
            }
        });
        return durable;
    }

    private String relative(Path path) {
        return diary.root().relativize(path).toString();
    }

    private Map<Path, Long> namesAfter(Loss loss, RandomGenerator random) {
        Map<Path, Long> left = new TreeMap<>(names);
        for (List<Placed> pending : pendingNames.values()) {
            pending.subList(0, loss.kept(pending.size(), random)).forEach(change -> rename(left, change.entry));
        }
        return left;
    }

    private static Content cut(Content content, int keptOfThousand, RandomGenerator random) {
        Content left = new Content(content);
        for (Placed change : content.pending) {
            if (change.entry instanceof Resized resized && random.nextInt(PERMILLE) < keptOfThousand) {
                left.resize((int) resized.sizeBytes());
            } else if (change.entry instanceof Written written) {
                keepSome(left, written, keptOfThousand, random);
            }
        }
        return left;
    }

    private static void keepSome(Content left, Written written, int keptOfThousand, RandomGenerator random) {
        int length = written.bytes().limit();
        int from = 0;
        while (from < length) {
            int inBlock = (int) ((written.position() + from) % BLOCK_BYTES);
            int count = Math.min(BLOCK_BYTES - inBlock, length - from);
            if (random.nextInt(PERMILLE) < keptOfThousand) {
                left.put(written.position() + from, written.bytes(), from, count);
            }
            from += count;
        }
    }
}
