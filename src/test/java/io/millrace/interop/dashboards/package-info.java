/** The program of {@code bin/dashboards-test}. */
@NullMarked
package io.millrace.interop.dashboards;

import org.jspecify.annotations.NullMarked;
