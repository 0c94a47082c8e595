/** The effective configs of a single share group or streams group. Pure. */
@NullMarked
package io.millrace.common.config.group;

import org.jspecify.annotations.NullMarked;
