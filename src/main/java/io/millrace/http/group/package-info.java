/** HTTP resources for groups: their members, offsets, lag and health. */
@NullMarked
package io.millrace.http.group;

import org.jspecify.annotations.NullMarked;
