/** Detects that this broker or another has dropped out of the cluster, and reacts to it. */
@NullMarked
package io.millrace.server.member;

import org.jspecify.annotations.NullMarked;
