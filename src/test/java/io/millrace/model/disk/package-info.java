/** Actions on a broker whose disk runs low on space. */
@NullMarked
package io.millrace.model.disk;

import org.jspecify.annotations.NullMarked;
