/**
 * The local side of tiered storage: segments that are ready for upload, and downloaded chunks. May use common, config,
 * record, storage, storage.file and storage.segment.
 */
@NullMarked
package io.millrace.storage.tier;

import org.jspecify.annotations.NullMarked;
