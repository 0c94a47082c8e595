/**
 * The on-disk metadata log, the serialization of entries and quorum messages, and the metadata store of a standalone
 * broker. May depend on cluster, cluster.quorum and common.
 */
@NullMarked
package io.millrace.metadata.log;

import org.jspecify.annotations.NullMarked;
