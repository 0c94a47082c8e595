/**
 * Security for a broker's ports: TLS, authentication, and warnings about unauthenticated ports. May use metadata,
 * cluster.hazelcast, common, common.config, common.config.key, http, http.server, kafka.net, cluster.tls, server.address, security.delegation,
 * security.issuer, security.keys, security.login, security.own, security.tls and security.token.
 */
@NullMarked
package io.millrace.server.port;

import org.jspecify.annotations.NullMarked;
