package io.millrace.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Ports on loopback that nobody listens on. From below the range out of which systems take the ports of outgoing connections:
 * a free one of those may be somebody's local end a moment later.
 */
public final class FreePorts {
    private static final int COUNT = Integer.getInteger("millrace.test.ports", 3_000);
    /** Each of up to four test processes has its own range. Runs that share a machine set {@code millrace.test.port}. */
    private static final int LOWEST = Integer.getInteger(
            "millrace.test.port", 20_000 + Integer.getInteger("millrace.test.process", 1) % 4 * COUNT);

    private static final int HIGHEST_EXCLUSIVE = LOWEST + COUNT;
    private static final int ATTEMPTS = 1_000;

    /** Where the next search begins: behind all that were given to anybody, so that nobody is given the port of another. */
    private static final AtomicInteger CURSOR =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FreePorts() {}

    /** A port that was free a moment ago; test runs side by side begin anywhere, so that they rarely meet. */
    public static int next() {
        return row(1);
    }

    /** The first of {@code count} ports in a row that were free a moment ago. */
    public static int row(int count) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int first = LOWEST + Math.floorMod(CURSOR.getAndAdd(count), COUNT);
            if (first + count <= HIGHEST_EXCLUSIVE
                    && IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("no free ports found between " + LOWEST + " and " + HIGHEST_EXCLUSIVE);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
