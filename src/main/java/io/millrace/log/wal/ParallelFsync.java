package io.millrace.log.wal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Fsyncs many files on short-lived threads. Concurrent fsyncs share the file system's journal commits. Stateless. */
public final class ParallelFsync {
    private static final int MAX_THREADS = 8;
    private static final int MIN_FILES_PER_THREAD = 16;

    private ParallelFsync() {}

    public interface Fsync<T> {
        void run(T file) throws IOException;
    }

    /** Returns when all threads have finished, also if one of them fails. */
    public static <T> void forEach(Collection<T> files, Fsync<T> fsync) throws IOException {
        int threads = Math.min(MAX_THREADS, files.size() / MIN_FILES_PER_THREAD);
        if (threads <= 1) {
            for (T file : files) {
                fsync.run(file);
            }
            return;
        }
        Queue<T> remaining = new ConcurrentLinkedQueue<>(files);
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            tasks.add(() -> {
                for (T file = remaining.poll(); file != null; file = remaining.poll()) {
                    fsync.run(file);
                }
                return true;
            });
        }
        ExecutorService workers = Executors.newFixedThreadPool(threads, task -> new Thread(task, "millrace-fsync"));
        try {
            for (Future<Boolean> task : workers.invokeAll(tasks)) {
                task.get();
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while fsyncing segments");
        } finally {
            workers.shutdown();
        }
    }
}
