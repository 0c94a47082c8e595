/** Node-wide limits on the memory that requests and responses hold, and the file that takes the frames of slow clients. */
@NullMarked
package io.millrace.net.memory;

import org.jspecify.annotations.NullMarked;
