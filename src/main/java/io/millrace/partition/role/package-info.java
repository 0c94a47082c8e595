/** A replica's role in a leader epoch, leader or follower, and how a follower applies its leader's fetch responses. */
@NullMarked
package io.millrace.partition.role;

import org.jspecify.annotations.NullMarked;
