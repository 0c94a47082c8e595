/** What has changed between two metadata images. Pure. May use common and metadata. */
@NullMarked
package io.millrace.metadata.delta;

import org.jspecify.annotations.NullMarked;
