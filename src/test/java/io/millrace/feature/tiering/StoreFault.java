package io.millrace.feature.tiering;

/** What may happen to a request on its way to an object store. */
public enum StoreFault {
    NONE,
    /** 503 SlowDown; nothing is done. */
    BUSY,
    /** 500; nothing is done. */
    BROKEN,
    /** The connection ends before the request has arrived. */
    CUT,
    /** The connection ends in the middle of the answer. */
    HALF_ANSWER,
    /** The deed is done, and the connection ends without a word. */
    LOST_ANSWER,
    /** The connection ends, and the request arrives some time later. */
    LATE,
    /** It takes a second more. */
    SLOW
}
