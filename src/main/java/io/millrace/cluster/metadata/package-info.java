/** Metadata commands that complete only once the other brokers have applied their result, and reads that a majority has confirmed. */
@NullMarked
package io.millrace.cluster.metadata;

import org.jspecify.annotations.NullMarked;
