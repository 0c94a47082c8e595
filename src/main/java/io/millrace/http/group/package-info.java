/** HTTP resources for group monitoring. */
@NullMarked
package io.millrace.http.group;

import org.jspecify.annotations.NullMarked;
