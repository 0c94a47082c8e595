/** Each broker's part of a reset, and the reset's request and result. */
@NullMarked
package io.millrace.feature.testing.reset;

import org.jspecify.annotations.NullMarked;
