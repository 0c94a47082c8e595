package io.millrace.common.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Creates directories while a broker runs. */
public final class Directories {
    private Directories() {}

    /**
     * Creates a directory if it is missing, but never its parent. A missing parent usually means an unmounted disk: the
     * files would go to another disk, and be lost when the original is mounted again.
     *
     * @throws NoSuchFileException if the parent is missing
     */
    public static void createWithoutParent(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = FileReplacement.directoryOf(directory);
        if (!Files.isDirectory(parent)) {
            throw new NoSuchFileException(
                    directory.toString(), null, parent + " does not exist. Check that its disk is mounted");
        }
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException exists) {
            if (!Files.isDirectory(directory)) { // Otherwise another thread has just created it.
                throw exists;
            }
        }
    }
}
