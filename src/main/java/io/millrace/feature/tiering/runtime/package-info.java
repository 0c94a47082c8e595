/**
 * Tiered storage (KIP-405). Leaders upload closed segments to remote storage and delete them when they expire. Every
 * replica can read them.
 *
 * <pre>
 *   TieringScheduler ─► SegmentUploadTask ─ UploadableSegment ─► ObjectStore   uploads the segments, then the manifest
 *                      └─ TierProposal ─► cluster metadata    commits the manifest; local segments may then be deleted
 *   FetchPass  ─► TieredReads ─ ReadCache ◄── ObjectStore     caches chunks as files and serves fetches from them
 * </pre>
 *
 * <p>{@code store.ManifestTracker} defines the safety rules.
 */
@NullMarked
package io.millrace.feature.tiering.runtime;

import org.jspecify.annotations.NullMarked;
