/**
 * The metadata runtime: each broker's controller verticle, which evaluates and commits changes on its worker context;
 * the background tasks of the elected controller; and the publishing of images to listeners.
 */
@NullMarked
package io.millrace.metadata.runtime;

import org.jspecify.annotations.NullMarked;
