/** Fault tests of mirroring between two clusters. */
@NullMarked
package io.millrace.feature.mirror.fault;

import org.jspecify.annotations.NullMarked;
