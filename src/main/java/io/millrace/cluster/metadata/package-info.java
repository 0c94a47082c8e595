/** Metadata commands that complete only once the other brokers have applied their result. */
@NullMarked
package io.millrace.cluster.metadata;

import org.jspecify.annotations.NullMarked;
