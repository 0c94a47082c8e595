/** The headers that delay a record, which schedule topics and share groups read alike. Pure. */
@NullMarked
package io.millrace.log.record.delay;

import org.jspecify.annotations.NullMarked;
