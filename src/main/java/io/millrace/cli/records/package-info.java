/**
 * The commands about records: {@code produce}, {@code consume} and {@code dump-log}.
 */
@NullMarked
package io.millrace.cli.records;

import org.jspecify.annotations.NullMarked;
