/** Contains {@link io.millrace.Main}, the entry point of the jar, and the broker fixture for tests. */
@NullMarked
package io.millrace;

import org.jspecify.annotations.NullMarked;
