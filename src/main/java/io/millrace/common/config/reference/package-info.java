/**
 * Generates the config reference and the sample config file from the key definitions. Pure.
 */
@NullMarked
package io.millrace.common.config.reference;

import org.jspecify.annotations.NullMarked;
