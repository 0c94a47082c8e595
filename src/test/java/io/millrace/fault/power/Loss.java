package io.millrace.fault.power;

import java.util.random.RandomGenerator;

/** How much of what was not fsynced is lost in a crash. */
public enum Loss {
    /** The worst case for acknowledged data. */
    ALL,
    /** A random share of each file, and a random suffix of each file system's name changes. */
    SOME,
    /** The process was killed, and the page cache survived. */
    NONE;

    /** Returns how many of {@code count} changes are kept. */
    int kept(int count, RandomGenerator random) {
        return switch (this) {
            case ALL -> 0;
            case SOME -> random.nextInt(count + 1);
            case NONE -> count;
        };
    }
}
