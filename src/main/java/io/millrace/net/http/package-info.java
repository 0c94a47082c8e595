/** What clients of HTTP servers need of their sockets, and Vert.x does not offer. May use common. */
@NullMarked
package io.millrace.net.http;

import org.jspecify.annotations.NullMarked;
