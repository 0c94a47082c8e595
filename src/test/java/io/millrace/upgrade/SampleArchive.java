package io.millrace.upgrade;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The ZIP file of a {@link Sample}: its data directories, and its bucket if it has one. */
final class SampleArchive {
    private static final List<String> DIRECTORIES =
            List.of("node/data", "node-1/data", "node-2/data", "node-3/data", "source/data", "store/objects");

    private SampleArchive() {}

    static void pack(Sample sample, Path archive) throws IOException {
        pack(sample.home(), DIRECTORIES, archive);
    }

    static void pack(Path home, List<String> directories, Path archive) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (String directory : directories) {
                if (Files.notExists(home.resolve(directory))) {
                    continue;
                }
                try (Stream<Path> paths = Files.walk(home.resolve(directory))) {
                    for (Path path : paths.sorted().toList()) {
                        boolean isFile = Files.isRegularFile(path);
                        zip.putNextEntry(new ZipEntry(home.relativize(path) + (isFile ? "" : "/")));
                        if (isFile) {
                            Files.copy(path, zip);
                        }
                    }
                }
            }
        }
    }

    /** Dates the files an hour back, because a restore is rejected while a node has recently written to the bucket. */
    static Sample unpack(String commit, Path home) throws IOException {
        FileTime written = FileTime.from(Instant.now().minus(Duration.ofHours(1)));
        InputStream archive = SampleArchive.class.getResourceAsStream("/upgrade/" + commit + ".zip");
        try (ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(archive, commit))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = home.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(zip, path);
                    Files.setLastModifiedTime(path, written);
                }
            }
        }
        return new Sample(home);
    }
}
