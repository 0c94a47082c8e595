package io.millrace.partition.service;

/** Who reads the result of a fetch, where that changes the fetch. */
public enum FetchPurpose {
    /** A client, or a part of the broker that reads like one. */
    CLIENT,
    /** A client that passes control batches to its application as records. A view sends it none. */
    CLIENT_WITHOUT_CONTROL_BATCHES,
    /** A share group, which tracks each offset and itself counts the bytes that it sends. A view sends it only batches without offset gaps. */
    SHARE_GROUP,
    /** A view, which sends only some of the records, and itself counts them as the partition's outgoing bytes. */
    VIEW
}
