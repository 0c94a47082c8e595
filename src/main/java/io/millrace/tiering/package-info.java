/**
 * Old segments of topics in an object store: leaders copy them there and delete them when their time is over; every replica reads them.
 *
 * <pre>
 *   TierUpkeep ─► LeaderCopies ─ SegmentCopy ─► ObjectStore        objects, then the list of them
 *                      └─ TierProposal ─► the cluster's metadata   from here on the list counts: files may go
 *   FetchPass  ─► TieredReads ─ ReadCache ◄── ObjectStore          chunks as files, from which sockets are served
 * </pre>
 *
 * <p>The rules are those of {@code store.TierLedger}. May use partition, partition.waiting, cluster, cluster.controller, cluster.journal, cluster.runtime,
 * tiering.backup, store, store.s3, storage, storage.tier, record, metrics, security.keys,
 * config and common.
 */
@NullMarked
package io.millrace.tiering;

import org.jspecify.annotations.NullMarked;
