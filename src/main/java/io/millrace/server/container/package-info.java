/**
 * What the entry point of the container image adds to {@code start}: it accepts the variables, files and volumes of the
 * {@code apache/kafka} image, and derives Millrace's configs from them.
 */
@NullMarked
package io.millrace.server.container;

import org.jspecify.annotations.NullMarked;
