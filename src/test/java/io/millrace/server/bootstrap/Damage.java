package io.millrace.server.bootstrap;

import io.millrace.log.file.LogFiles;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One thing that can happen to the files of a stopped broker. Immutable.
 *
 * @param path relative to the directory that holds the log directories
 * @param other what a {@link Kind#SWAPPED} path changes places with, or where a {@link Kind#MOVED} path or a listed copy goes
 */
record Damage(Kind kind, Path path, Optional<Path> other) {
    private static final Map<Kind, Kind> WITH_INDEXES = Map.of(
            Kind.REMOVED, Kind.SEGMENT_REMOVED, Kind.OLDER, Kind.SEGMENT_OLDER, Kind.SWAPPED, Kind.SEGMENT_SWAPPED);

    enum Kind {
        REMOVED,
        /** A directory is removed. */
        AWAY,
        EMPTIED,
        OLDER,
        SWAPPED,

        /** As the kinds above, for a sealed segment together with its indexes. */
        SEGMENT_REMOVED,
        SEGMENT_OLDER,
        SEGMENT_SWAPPED,
        /** A partition directory is in another log directory. */
        MOVED,
        /** The files were copied over an older copy, so those that the broker has deleted since are still there. */
        LEFT_OVER,
        /** An older copy of a log directory is the first entry of {@code log.dirs}. */
        COPY_LISTED_FIRST,
        COPY_LISTED_LAST;

        /** Returns whether the broker still has every file that it had. */
        boolean keepsAllFiles() {
            return compareTo(MOVED) >= 0;
        }
    }

    /** Reverts a damage as an operator would, in whatever state a start has left the files. */
    interface Undo {
        void run() throws IOException;
    }

    /** Returns every damage to one path that changes the installation. Each path is swapped with the next one that could be mistaken for it. */
    static List<Damage> allOf(Path installation, Path older) throws IOException {
        List<Path> paths = pathsIn(installation);
        List<Damage> damages = new ArrayList<>();
        for (Path path : paths) {
            Path file = installation.resolve(path);
            damages.add(new Damage(Files.isDirectory(file) ? Kind.AWAY : Kind.REMOVED, path, Optional.empty()));
            if (Files.isDirectory(file) || Files.size(file) > 0) {
                damages.add(new Damage(Kind.EMPTIED, path, Optional.empty()));
            }
            if (Files.exists(older.resolve(path)) && differ(file, older.resolve(path))) {
                damages.add(new Damage(Kind.OLDER, path, Optional.empty()));
            }
            List<Path> later = paths.subList(paths.indexOf(path) + 1, paths.size());
            List<Predicate<Path>> lookalikes = Files.isDirectory(file)
                    ? List.of(other -> other.getNameCount() == path.getNameCount()
                            && Files.isDirectory(installation.resolve(other)))
                    : List.of(
                            other -> other.getFileName().equals(path.getFileName()),
                            other -> other.getParent() != null
                                    && other.getParent().equals(path.getParent())
                                    && typeOf(other).equals(typeOf(path))
                                    && !Files.isDirectory(installation.resolve(other)));
            for (Predicate<Path> lookalike : lookalikes) {
                Optional<Path> other = later.stream().filter(lookalike).findFirst();
                if (other.isPresent() && differ(file, installation.resolve(other.get()))) {
                    damages.add(new Damage(Kind.SWAPPED, path, other));
                }
            }
        }
        List<Damage> ofSegments = new ArrayList<>();
        for (Damage damage : damages) {
            Kind kind = WITH_INDEXES.get(damage.kind);
            if (kind != null && isSealedSegment(installation.resolve(damage.path))) {
                ofSegments.add(new Damage(kind, damage.path, damage.other));
            }
        }
        damages.addAll(ofSegments);
        return damages;
    }

    static boolean isSealedSegment(Path file) throws IOException {
        if (!file.toString().endsWith(LogFiles.RECORDS) || Files.notExists(file)) {
            return false;
        }
        try (Stream<Path> siblings = Files.list(file.getParent())) {
            return siblings.anyMatch(other -> other.toString().endsWith(LogFiles.RECORDS) && other.compareTo(file) > 0);
        }
    }

    /** Returns {@link #allOf} and the mistakes of moving data, for a directory that holds log directories. */
    static List<Damage> allOfLogDirectories(Path installation, Path older) throws IOException {
        List<Damage> damages = allOf(installation, older);
        List<Path> paths = pathsIn(installation);
        List<Path> disks =
                paths.stream().filter(path -> path.getNameCount() == 1).toList();
        for (Path path : paths) {
            if (path.getNameCount() == 2 && Files.isDirectory(installation.resolve(path))) {
                disks.stream()
                        .map(disk -> disk.resolve(path.getFileName()))
                        .filter(target -> !paths.contains(target))
                        .forEach(target -> damages.add(new Damage(Kind.MOVED, path, Optional.of(target))));
            }
        }
        Set<Path> withLeftovers = new TreeSet<>();
        for (Path path : pathsIn(older)) {
            if (!paths.contains(path) && paths.contains(path.getParent())) {
                withLeftovers.addAll(List.of(path, path.getParent(), path.getName(0)));
            }
            if (path.getNameCount() == 1 && disks.stream().allMatch(disk -> Files.exists(older.resolve(disk)))) {
                Optional<Path> copy = Optional.of(Path.of(path + "-copy"));
                damages.add(new Damage(Kind.COPY_LISTED_FIRST, path, copy));
                damages.add(new Damage(Kind.COPY_LISTED_LAST, path, copy));
            }
        }
        withLeftovers.forEach(path -> damages.add(new Damage(Kind.LEFT_OVER, path, Optional.empty())));
        return damages;
    }

    private static List<Path> pathsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.skip(1).map(directory::relativize).sorted().toList();
        }
    }

    /** Draws a kind and then a damage, so that the kinds with few damages are as frequent as the others. */
    static Damage draw(List<Damage> all, long seed) {
        List<Kind> kinds = all.stream().map(Damage::kind).distinct().sorted().toList();
        SplittableRandom random = new SplittableRandom(seed);
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        // Most paths are index files. A limit on the depth favors the directories and the files that all logs share.
        int depth = 1 + random.nextInt(5);
        return all.stream()
                .filter(damage -> damage.kind == kind)
                .min(Comparator.<Damage, Boolean>comparing(damage -> damage.path.getNameCount() > depth)
                        .thenComparing(rank(seed)))
                .orElseThrow();
    }

    /** The rank of a damage depends only on the seed and its description without topic IDs, so an additional file changes few choices. */
    private static Comparator<Damage> rank(long seed) {
        return Comparator.comparingLong(damage -> new SplittableRandom(seed
                        + damage.toString().replaceAll("\\.[\\w-]{22}_", "").hashCode())
                .nextLong());
    }

    /**
     * Selects this many damages, or all of them in a long run. {@code -Ddamage.only=REGEX} selects by description.
     */
    static List<Damage> sample(List<Damage> all, int count) {
        long seed = Seeds.random("damage", 0).nextLong();
        System.out.println("The installation can be damaged in " + all.size() + " ways");
        return all.stream()
                .filter(damage -> isSelected(damage.toString()))
                .sorted(rank(seed))
                .limit(Rounds.of("damage.count", count, Integer.MAX_VALUE))
                .toList();
    }

    static boolean isSelected(String description) {
        return Pattern.compile(System.getProperty("damage.only", ""))
                .matcher(description)
                .find();
    }

    /** Returns the end of a name, such as {@code log} or {@code checkpoint}. */
    private static String typeOf(Path file) {
        return file.getFileName().toString().replaceFirst(".*[.-]", "");
    }

    private static boolean differ(Path one, Path other) throws IOException {
        return Files.isDirectory(one) || Files.isDirectory(other) || Files.mismatch(one, other) >= 0;
    }

    /** Returns the directory that receives what the damages take away. */
    static Path spareBeside(Path older) throws IOException {
        return Files.createDirectories(older.resolveSibling("spare"));
    }

    Undo applyTo(Path installation, Path older) throws IOException {
        Path file = installation.resolve(path);
        Path second = installation.resolve(other.orElse(path));
        return switch (kind) {
            case REMOVED, AWAY, EMPTIED, OLDER ->
                replace(
                        file,
                        older.resolve(path),
                        Files.createTempDirectory(spareBeside(older), "").resolve("taken"));
            case SWAPPED -> {
                swap(file, second, installation.resolve("spare"));
                yield () -> swap(file, second, installation.resolve("spare"));
            }
            case SEGMENT_REMOVED -> applyToSegment(Kind.REMOVED, installation, older);
            case SEGMENT_OLDER -> applyToSegment(Kind.OLDER, installation, older);
            case SEGMENT_SWAPPED -> applyToSegment(Kind.SWAPPED, installation, older);
            case MOVED -> {
                Files.move(file, second);
                yield () -> moveBack(second, file);
            }
            case LEFT_OVER -> addLeftovers(older.resolve(path), file);
            case COPY_LISTED_FIRST, COPY_LISTED_LAST -> {
                SmallInstallation.copy(older.resolve(path), second);
                yield () -> SmallInstallation.delete(second);
            }
        };
    }

    private Undo applyToSegment(Kind each, Path installation, Path older) throws IOException {
        List<Undo> undos = new ArrayList<>();
        for (String suffix : LogFiles.SEGMENT_SUFFIXES) {
            Path file = withSuffix(path, suffix);
            if (Files.exists(installation.resolve(file))) {
                Kind possible = each == Kind.OLDER && Files.notExists(older.resolve(file)) ? Kind.REMOVED : each;
                undos.add(new Damage(possible, file, other.map(second -> withSuffix(second, suffix)))
                        .applyTo(installation, older));
            }
        }
        return () -> {
            for (Undo undo : undos) {
                undo.run();
            }
        };
    }

    private static Path withSuffix(Path segment, String suffix) {
        return segment.resolveSibling(segment.getFileName().toString().replace(LogFiles.RECORDS, suffix));
    }

    private Undo replace(Path file, Path older, Path spare) throws IOException {
        Files.move(file, spare);
        if (kind == Kind.OLDER) {
            SmallInstallation.copy(older, file);
        } else if (kind == Kind.EMPTIED && Files.isDirectory(spare)) {
            Files.createDirectory(file);
        } else if (kind == Kind.EMPTIED) {
            Files.createFile(file);
        }
        return () -> moveBack(spare, file);
    }

    private static void moveBack(Path from, Path to) throws IOException {
        if (Files.exists(from) && Files.exists(to.getParent())) {
            if (Files.exists(to)) {
                SmallInstallation.delete(to);
            }
            Files.move(from, to);
        }
    }

    private static void swap(Path one, Path other, Path spare) throws IOException {
        if (Files.exists(one) && Files.exists(other)) {
            Files.move(one, spare);
            Files.move(other, one);
            Files.move(spare, other);
        }
    }

    /** The undo removes only what the broker has not changed. */
    private static Undo addLeftovers(Path older, Path target) throws IOException {
        Map<Path, Map<Path, String>> added = new TreeMap<>();
        for (Path source : SmallInstallation.contentsOf(older).keySet()) {
            Path file = target.resolve(older.relativize(source));
            if (Files.notExists(file)) {
                SmallInstallation.copy(source, file);
                added.put(file, SmallInstallation.contentsOf(file));
            }
        }
        return () -> {
            for (Path file : added.keySet()) {
                if (Files.exists(file) && SmallInstallation.contentsOf(file).equals(added.get(file))) {
                    SmallInstallation.delete(file);
                }
            }
        };
    }

    @Override
    public String toString() {
        return path + " " + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + other.map(with -> " (" + with + ")").orElse("");
    }
}
