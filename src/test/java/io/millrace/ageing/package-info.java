/** The ageing test, run by {@code scripts/ageing-test}: a year of a broker's life in hours, in which nothing may keep growing. */
@NullMarked
package io.millrace.ageing;

import org.jspecify.annotations.NullMarked;
