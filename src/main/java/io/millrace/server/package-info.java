/**
 * The composition root of a broker: startup order and dependency wiring. It is the only package that depends on all
 * others, and only the entry point depends on it.
 */
@NullMarked
package io.millrace.server;

import org.jspecify.annotations.NullMarked;
