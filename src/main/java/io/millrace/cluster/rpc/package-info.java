/**
 * Small inter-broker RPCs over the Vert.x event bus, sent to a partition leader or a transaction coordinator. Delivery
 * is best effort: a call may be lost or duplicated, so requests must be idempotent. Record data is sent by other means.
 * May use common.
 */
@NullMarked
package io.millrace.cluster.rpc;

import org.jspecify.annotations.NullMarked;
