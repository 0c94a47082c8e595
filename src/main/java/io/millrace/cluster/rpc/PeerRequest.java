package io.millrace.cluster.rpc;

/**
 * An RPC type: its unique name and the codecs of its request and response. Immutable.
 *
 * @param version the version of both messages; a broker rejects versions that it does not know
 */
public record PeerRequest<Q, R>(String name, int version, PeerCodec<Q> requestCodec, PeerCodec<R> responseCodec) {}
