/** The rules for configs as they were written, before validation: placeholders, variable names and unknown keys. Pure. */
@NullMarked
package io.millrace.common.config.source;

import org.jspecify.annotations.NullMarked;
