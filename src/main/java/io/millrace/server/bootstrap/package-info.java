/**
 * The first phase of startup: joins the cluster if there is one, opens the metadata store and the log directories, and
 * reconciles the two.
 */
@NullMarked
package io.millrace.server.bootstrap;

import org.jspecify.annotations.NullMarked;
