/** The HTTP API from which a backup is downloaded. */
@NullMarked
package io.millrace.feature.backup.http;

import org.jspecify.annotations.NullMarked;
