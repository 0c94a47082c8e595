/**
 * The composition root of a broker: startup order, and the list of features. Each class named {@code XxxWiring} builds
 * and connects one part of the broker. Only the entry point uses this package.
 */
@NullMarked
package io.millrace.server;

import org.jspecify.annotations.NullMarked;
