/** The {@code mirror} commands, and {@code migrate}, which uses them to migrate a live Kafka cluster. */
@NullMarked
package io.millrace.feature.mirror.cli;

import org.jspecify.annotations.NullMarked;
