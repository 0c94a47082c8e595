/**
 * The on-disk metadata log, the serialization of entries and quorum messages, and the metadata store of a standalone
 * broker. Pure. May use common, metadata, metadata.imported, metadata.mirror, metadata.move, metadata.quorum,
 * metadata.store, security.access, security.delegation, security.login and security.quota.
 */
@NullMarked
package io.millrace.metadata.log;

import org.jspecify.annotations.NullMarked;
