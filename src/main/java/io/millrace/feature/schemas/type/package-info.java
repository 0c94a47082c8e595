/**
 * The format-independent schema model: a schema's text and name, its compatibility with earlier versions, and the
 * conversion of payloads to and from JSON. This package has the types that all formats share, and {@code format}
 * selects the implementation. Pure: it uses no log, network or HTTP, and callers supply the schemas. May use common, filter and
 * log.record.
 */
@NullMarked
package io.millrace.feature.schemas.type;

import org.jspecify.annotations.NullMarked;
