/** The balancer's moves as the metadata stores them: those in flight, and a bounded history. Pure. May use common. */
@NullMarked
package io.millrace.metadata.move;

import org.jspecify.annotations.NullMarked;
