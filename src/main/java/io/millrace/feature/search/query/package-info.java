/**
 * Record search across all partitions of a topic, on any broker: forward, backward or tailing. The scans, merge and
 * positions are plain objects owned by the request's event loop. Records are decompressed, filtered and serialized on
 * workers.
 */
@NullMarked
package io.millrace.feature.search.query;

import org.jspecify.annotations.NullMarked;
