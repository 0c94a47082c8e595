/** Values and rules for comparing two clusters, shared by the brokers and the command line. May use common. */
@NullMarked
package io.millrace.mirror.compare;

import org.jspecify.annotations.NullMarked;
