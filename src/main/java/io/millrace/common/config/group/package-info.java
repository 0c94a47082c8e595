/** The effective configs of a single share group or streams group. */
@NullMarked
package io.millrace.common.config.group;

import org.jspecify.annotations.NullMarked;
