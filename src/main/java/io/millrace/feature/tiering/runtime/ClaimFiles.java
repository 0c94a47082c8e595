package io.millrace.feature.tiering.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.metadata.log.MetadataLogOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A data directory's side of the {@link BucketClaim}: the last claim that it knows, and the marker of a clone. The bucket cannot show
 * whether a stopped original will return, so only the operator removes the marker. Immutable.
 *
 * @param directory the primary log directory
 */
public record ClaimFiles(Path directory) {
    /** The last claim of a directory that knows none. */
    static final long NONE = 0;

    private static final long ANY = 999_999_999_999_999_999L;

    /**
     * Marks a copy, which the bucket cannot tell from an original that has not run since. Call before the startup records the directory
     * as an original. A {@code millrace backup} has a marker of its own.
     */
    public void markIfCopied() throws IOException {
        if (DirectoryScan.of(directory).usedByMillrace() && new MetadataLogOrigin(directory).isCopy()) {
            markClone();
        }
    }

    /** Lets a restored directory succeed whichever claim is the newest, unless it is marked as a clone. */
    public void acceptAnyClaim() throws IOException {
        record(ANY);
    }

    public Path cloneMarker() {
        return directory.resolve("millrace.clone");
    }

    public void markClone() throws IOException {
        FileReplacement.write(cloneMarker(), ByteBuffer.allocate(0), FileReplacement.Durability.FULL);
    }

    boolean isClone() {
        return Files.exists(cloneMarker());
    }

    /** A corrupt file proves no claim. */
    long lastClaim() throws IOException {
        String text = Files.exists(claimFile())
                ? Files.readString(claimFile(), ISO_8859_1).strip()
                : "";
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : NONE;
    }

    void record(long claim) throws IOException {
        FileReplacement.write(claimFile(), ISO_8859_1.encode(claim + "\n"), FileReplacement.Durability.FULL);
    }

    private Path claimFile() {
        return directory.resolve("millrace.claim");
    }
}
