/** The broker's side of a backup: snapshots of its data, the routes that serve them, and the alert. */
@NullMarked
package io.millrace.feature.backup.source;

import org.jspecify.annotations.NullMarked;
