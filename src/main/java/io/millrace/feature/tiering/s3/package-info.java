/**
 * A Vert.x client for S3-compatible object stores, with request signing, multipart uploads and retries. It connects
 * only to the bucket's endpoint or the configured proxy.
 */
@NullMarked
package io.millrace.feature.tiering.s3;

import org.jspecify.annotations.NullMarked;
