/**
 * Loads SASL plugins for the connections that Millrace opens as a Kafka client. The broker's listeners use no plugins.
 * May use common.
 */
@NullMarked
package io.millrace.security.plugin;

import org.jspecify.annotations.NullMarked;
