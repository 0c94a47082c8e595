/** The schema registry, schema validation of produced records, and the conversion of records to and from JSON. */
@NullMarked
package io.millrace.feature.schemas;

import org.jspecify.annotations.NullMarked;
