/** Kafka's record batch v2: views, validation, iteration and compression. Pure. May use common. */
@NullMarked
package io.millrace.log.record;

import org.jspecify.annotations.NullMarked;
