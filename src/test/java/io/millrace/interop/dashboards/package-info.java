/** The program of {@code scripts/dashboards-test}. */
@NullMarked
package io.millrace.interop.dashboards;

import org.jspecify.annotations.NullMarked;
