/** Values and rules for comparing two clusters, shared by the nodes and the command line. May use common. */
@NullMarked
package io.millrace.mirror.compare;

import org.jspecify.annotations.NullMarked;
