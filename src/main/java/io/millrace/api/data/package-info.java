/**
 * Handlers for records and offsets: Produce, Fetch and its sessions, ListOffsets, OffsetForLeaderEpoch, DeleteRecords,
 * DescribeProducers, WriteTxnMarkers.
 */
@NullMarked
package io.millrace.api.data;

import org.jspecify.annotations.NullMarked;
