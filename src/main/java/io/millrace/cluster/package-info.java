/** What connects the brokers of a cluster: Hazelcast membership, the event bus, and RPCs between brokers. */
@NullMarked
package io.millrace.cluster;

import org.jspecify.annotations.NullMarked;
