/**
 * Security for a broker's ports: TLS, authentication, and warnings about unauthenticated ports. May use cluster,
 * cluster.hazelcast, common, config, config.key, http, http.server, net, net.member, node.address, security.delegation,
 * security.issuer, security.keys, security.login, security.own, security.tls and security.token.
 */
@NullMarked
package io.millrace.node.port;

import org.jspecify.annotations.NullMarked;
