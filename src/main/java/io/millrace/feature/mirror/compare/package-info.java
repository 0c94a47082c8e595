/** Values and rules for comparing two clusters, shared by the brokers and the command line. */
@NullMarked
package io.millrace.feature.mirror.compare;

import org.jspecify.annotations.NullMarked;
