/**
 * The broker-side runtime of Iceberg tables. Reads the log, translates it into data files and commits them. Stores this
 * broker's files and serves them to other brokers. The table coordinator owns the table state.
 */
@NullMarked
package io.millrace.feature.iceberg.runtime;

import org.jspecify.annotations.NullMarked;
