package com.hazelcast.internal.memory.impl;

import org.jspecify.annotations.NullMarked;

/**
 * Replaces the class of the same name in Hazelcast, which calls {@code sun.misc.Unsafe} when it is loaded. Java warns
 * about that call, and Hazelcast has no setting that prevents it. With this class, Hazelcast runs as on a JVM without
 * {@code Unsafe}. Its default serialization does not use it in either case.
 *
 * <p>Hazelcast reads the original's field {@code UNSAFE} only if it is available, so that field is left out.
 */
@NullMarked
public final class UnsafeUtil {
    public static final boolean UNSAFE_AVAILABLE = false;

    private UnsafeUtil() {}
}
