/**
 * The coordinator runtime: worker verticles that load a state machine for each internal topic partition that this
 * broker leads, append its events, and respond once they are committed.
 */
@NullMarked
package io.millrace.coordinator.runtime;

import org.jspecify.annotations.NullMarked;
