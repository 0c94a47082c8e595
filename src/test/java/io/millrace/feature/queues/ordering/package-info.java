/** Key-ordered share groups with real clients: tests, and the programs of {@code scripts/key-ordering-test}. */
@NullMarked
package io.millrace.feature.queues.ordering;

import org.jspecify.annotations.NullMarked;
