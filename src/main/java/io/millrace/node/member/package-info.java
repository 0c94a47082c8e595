/**
 * Detects that this broker or another has dropped out of the cluster, and reacts to it. May use cluster,
 * cluster.controller, cluster.runtime and common.
 */
@NullMarked
package io.millrace.node.member;

import org.jspecify.annotations.NullMarked;
