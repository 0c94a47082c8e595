/**
 * Typed and validated broker, topic and group configs, and the layers that they are resolved from. Pure. May use common
 * and config.key.
 */
@NullMarked
package io.millrace.config;

import org.jspecify.annotations.NullMarked;
