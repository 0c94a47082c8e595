/**
 * Handlers for records and offsets: Produce, Fetch and its sessions, ListOffsets, OffsetForLeaderEpoch, DeleteRecords,
 * DescribeProducers, WriteTxnMarkers.
 */
@NullMarked
package io.millrace.kafka.api.data;

import org.jspecify.annotations.NullMarked;
