/** Typed and validated broker, topic and group configs, and the layers that they are resolved from. Pure. */
@NullMarked
package io.millrace.common.config;

import org.jspecify.annotations.NullMarked;
