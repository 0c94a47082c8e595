/** The names and definitions of the topics that brokers write for themselves. Pure. May use common. */
@NullMarked
package io.millrace.metadata.internaltopic;

import org.jspecify.annotations.NullMarked;
