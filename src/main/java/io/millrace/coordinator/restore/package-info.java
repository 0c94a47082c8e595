/** Corrects coordinator state that refers to offsets which a restore from backup has lost. */
@NullMarked
package io.millrace.coordinator.restore;

import org.jspecify.annotations.NullMarked;
