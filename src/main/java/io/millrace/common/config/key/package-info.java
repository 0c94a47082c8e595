/** The definitions of all config keys, one class per subject, and the tables that list them. Pure. */
@NullMarked
package io.millrace.common.config.key;

import org.jspecify.annotations.NullMarked;
