/**
 * The commands about records: {@code produce}, {@code consume} and {@code dump-log}. May use cli.client, cli.terminal,
 * common, common.logging, log.record, feature.schemas.type and feature.schemas.format.
 */
@NullMarked
package io.millrace.cli.records;

import org.jspecify.annotations.NullMarked;
