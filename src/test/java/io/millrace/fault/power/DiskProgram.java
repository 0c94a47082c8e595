package io.millrace.fault.power;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A program that offers a disk with a {@link WriteCache} as one file, for a loop device: it answers what the Linux kernel asks of a
 * file system in user space (FUSE, protocol 7.31), which it gets and gives as its standard error. Lines on its standard input break the
 * disk, and are answered on its standard output:
 *
 * <pre>
 * cut SEED      the power goes, at once or with the next flush; from then on everything fails
 * slow MS       each flush takes so long; those that are under way end now
 * errors N      one write in N fails; 0 for none
 * </pre>
 */
public final class DiskProgram {
    private static final int FRAME_BYTES = (1 << 20) + 4096;
    private static final int WRITE_BYTES_MAX = 1 << 20;
    private static final int HEADER_IN_BYTES = 40;
    private static final int HEADER_OUT_BYTES = 16;
    private static final int MINOR_VERSION = 31;
    private static final int MORE_PAGES = 1 << 22;
    private static final int DIRECT_IO = 1;
    private static final int REGULAR_FILE = 0100600;

    private static final int GETATTR = 3;
    private static final int SETATTR = 4;
    private static final int OPEN = 14;
    private static final int READ = 15;
    private static final int WRITE = 16;
    private static final int RELEASE = 18;
    private static final int FSYNC = 20;
    private static final int FLUSH = 25;
    private static final int INIT = 26;
    private static final int FORGET = 2;
    private static final int INTERRUPT = 36;
    private static final int FORGET_SEVERAL = 42;

    private static final int DONE = 0;
    /** No error, but an answer that is kept for a while. */
    private static final int LATER = 1;

    private static final int EIO = -5;
    private static final int ENOSYS = -38;

    private final FileChannel kernelAsks = new FileInputStream(FileDescriptor.err).getChannel();
    private final FileChannel kernelHears = new FileOutputStream(FileDescriptor.err).getChannel();
    private final ByteBuffer in = ByteBuffer.allocateDirect(FRAME_BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer out = ByteBuffer.allocateDirect(FRAME_BYTES).order(ByteOrder.nativeOrder());
    private final WriteCache cache;
    private final long sizeBytes;
    private final Random errors = new Random(1);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "late answers");
        thread.setDaemon(true);
        return thread;
    });

    /** Flushes that are done and not answered yet. */
    private final Set<Long> late = ConcurrentHashMap.newKeySet();

    private volatile long flushMs;
    private volatile int oneWriteFailsOf;
    /** Decides what is lost; set when the power is to go. */
    private volatile Random cut = new Random();

    private volatile boolean toBeCut;
    private volatile boolean atOnce;
    private boolean dead;

    private DiskProgram(FileChannel disk) throws IOException {
        this.cache = new WriteCache(disk);
        this.sizeBytes = disk.size();
    }

    /** Argument: the file that the disk is in. */
    public static void main(String[] args) throws IOException {
        try (FileChannel disk = FileChannel.open(Path.of(args[0]), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            DiskProgram program = new DiskProgram(disk);
            Thread commands = new Thread(program::obey, "commands");
            commands.setDaemon(true);
            commands.start();
            System.out.println("serving " + args[0]);
            program.serve();
        } catch (IOException | RuntimeException gone) {
            System.out.println("ended: " + gone); // As when the file is unmounted.
        }
    }

    private void obey() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", -1);
                long number = Long.parseLong(words[1]);
                switch (words[0]) {
                    case "cut" -> {
                        cut = new Random(number);
                        atOnce = cut.nextBoolean();
                        toBeCut = true;
                    }
                    case "slow" -> {
                        flushMs = number;
                        late.forEach(request -> timer.execute(() -> sayLate(request)));
                    }
                    case "errors" -> oneWriteFailsOf = Math.toIntExact(number);
                    default -> throw new IllegalArgumentException(line);
                }
                System.out.println("heard " + line);
            }
        } catch (IOException | RuntimeException e) {
            System.out.println("heard no more: " + e);
        }
    }

    private void serve() throws IOException {
        while (true) {
            in.clear();
            if (kernelAsks.read(in) <= 0) {
                return;
            }
            in.flip();
            in.getInt();
            int operation = in.getInt();
            long request = in.getLong();
            in.position(HEADER_IN_BYTES);
            if (operation == FORGET || operation == FORGET_SEVERAL || operation == INTERRUPT) {
                continue;
            }
            out.clear().position(HEADER_OUT_BYTES);
            int error = answer(operation);
            if (error == LATER) {
                late.add(request);
                var _ = timer.schedule(() -> sayLate(request), flushMs, TimeUnit.MILLISECONDS);
                continue;
            }
            if (error != DONE) {
                out.position(HEADER_OUT_BYTES);
            }
            out.flip();
            out.putInt(0, out.limit()).putInt(4, error).putLong(8, request);
            kernelHears.write(out);
        }
    }

    private static ByteBuffer header(long request) {
        return ByteBuffer.allocateDirect(HEADER_OUT_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(HEADER_OUT_BYTES)
                .putInt(DONE)
                .putLong(request)
                .flip();
    }

    /** Each answer is one call to the system, so threads do not mix theirs. */
    private void sayLate(long request) {
        if (late.remove(request)) {
            try {
                kernelHears.write(header(request));
            } catch (IOException gone) {
                System.out.println("a late answer was for nobody: " + gone);
            }
        }
    }

    /** Writes the answer behind its header, or returns an error number. */
    private int answer(int operation) throws IOException {
        if (toBeCut && !dead && (atOnce || operation == FSYNC)) {
            dead = true;
            System.out.println("lost " + cache.cut(cut) + " sectors");
        }
        return switch (operation) {
            case INIT -> begin();
            case GETATTR, SETATTR -> attributes();
            case OPEN -> open();
            case READ -> dead ? EIO : read();
            case WRITE -> dead || isUnlucky() ? EIO : write();
            case FSYNC -> dead ? EIO : flush();
            case RELEASE, FLUSH -> DONE;
            default -> ENOSYS;
        };
    }

    private int begin() {
        out.putInt(7).putInt(MINOR_VERSION).putInt(0).putInt(MORE_PAGES);
        out.putShort((short) 64).putShort((short) 48).putInt(WRITE_BYTES_MAX).putInt(1);
        out.putShort((short) (WRITE_BYTES_MAX / 4096)).putShort((short) 0);
        out.put(new byte[32]);
        return DONE;
    }

    private int open() {
        out.putLong(1).putInt(DIRECT_IO).putInt(0);
        return DONE;
    }

    private int attributes() {
        out.putLong(3600).putInt(0).putInt(0);
        out.putLong(1).putLong(sizeBytes).putLong(sizeBytes / WriteCache.SECTOR_BYTES);
        out.put(new byte[36]); // times
        out.putInt(REGULAR_FILE)
                .putInt(1)
                .putInt(0)
                .putInt(0)
                .putInt(0)
                .putInt(4096)
                .putInt(0);
        return DONE;
    }

    private int read() throws IOException {
        in.getLong();
        long position = in.getLong();
        int length = (int) Math.min(in.getInt(), sizeBytes - position);
        out.limit(out.position() + Math.max(length, 0));
        cache.read(position, out);
        return DONE;
    }

    private boolean isUnlucky() {
        int of = oneWriteFailsOf;
        return of > 0 && errors.nextInt(of) == 0;
    }

    private int write() throws IOException {
        in.getLong();
        long position = in.getLong();
        int length = in.getInt();
        in.position(HEADER_IN_BYTES + HEADER_IN_BYTES).limit(HEADER_IN_BYTES + HEADER_IN_BYTES + length);
        cache.write(position, in);
        out.putInt(length).putInt(0);
        return DONE;
    }

    private int flush() throws IOException {
        cache.flush();
        return flushMs > 0 ? LATER : DONE;
    }
}
