package io.millrace.common;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** What is wrong with a file, in words: for the most usual failures the JDK's message is the bare path. */
public final class FileReasons {
    private static final String RAISE_FILE_LIMIT = "raise the open file limit (ulimit -n) or lower max.connections";

    private FileReasons() {}

    /** A clause without a full stop, such as {@code no permission for /var/lib/millrace}. */
    public static String of(IOException failure) {
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return failure.getClass().getSimpleName();
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied for " + message;
        }
        if (failure instanceof NoSuchFileException) {
            return message + " does not exist";
        }
        if (failure instanceof FileAlreadyExistsException || failure instanceof NotDirectoryException) {
            return message + " is not a directory";
        }
        return Quoted.inside(message);
    }

    /** Whether a file could not be opened because the process or the system has no file descriptors left. */
    public static boolean isOutOfDescriptors(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).contains("Too many open files")) {
                return true;
            }
        }
        return false;
    }

    /** What the operator should do about a failed write, as a clause without a full stop. */
    public static String remedy(Throwable failure) {
        return isOutOfDescriptors(failure) ? RAISE_FILE_LIMIT : "free up disk space or repair the disk";
    }

    /** The same for a failed read. */
    public static String readRemedy(Throwable failure) {
        return isOutOfDescriptors(failure) ? RAISE_FILE_LIMIT : "check the disk";
    }
}
