/**
 * What is known about brokers besides their registrations: the port to cluster membership, broken links between
 * brokers, and their log directories. Pure. May use common and metadata.
 */
@NullMarked
package io.millrace.metadata.broker;

import org.jspecify.annotations.NullMarked;
