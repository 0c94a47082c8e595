/** The benchmark behind {@code bin/benchmark}, which runs the same loads against Apache Kafka and Millrace in alternation. */
@NullMarked
package io.millrace.bench.comparison;

import org.jspecify.annotations.NullMarked;
