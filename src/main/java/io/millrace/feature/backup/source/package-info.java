/** The broker's side of a backup: snapshots of its data, their coordination across brokers, and the alert. */
@NullMarked
package io.millrace.feature.backup.source;

import org.jspecify.annotations.NullMarked;
