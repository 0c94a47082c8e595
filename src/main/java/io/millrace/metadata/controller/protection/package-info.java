/** The rules that keep a mistake from deleting a topic or from weakening its configs unnoticed. Pure. */
@NullMarked
package io.millrace.metadata.controller.protection;

import org.jspecify.annotations.NullMarked;
