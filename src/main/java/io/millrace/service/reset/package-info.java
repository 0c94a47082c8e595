/** The rules of an offset reset, which the broker and the command line share. Pure. May use common. */
@NullMarked
package io.millrace.service.reset;

import org.jspecify.annotations.NullMarked;
