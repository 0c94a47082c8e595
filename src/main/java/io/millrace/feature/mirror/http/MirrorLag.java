package io.millrace.feature.mirror.http;

/** The lag of a link, topic or partition. If it is not known, the numbers are lower bounds. */
public interface MirrorLag {
    long lagRecords();

    long lagMs();

    boolean lagKnown();
}
