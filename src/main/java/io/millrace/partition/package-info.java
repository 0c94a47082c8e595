/**
 * The partitions that this broker hosts: the worker verticles that own them, and the state that only an owner may
 * modify.
 */
@NullMarked
package io.millrace.partition;

import org.jspecify.annotations.NullMarked;
