/** The balancer: moves leaders and replicas between brokers, as {@link io.millrace.metadata.balance} plans it. */
@NullMarked
package io.millrace.feature.balancer;

import org.jspecify.annotations.NullMarked;
