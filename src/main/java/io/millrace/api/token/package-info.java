/** Handlers for delegation tokens. */
@NullMarked
package io.millrace.api.token;

import org.jspecify.annotations.NullMarked;
