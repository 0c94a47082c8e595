/**
 * A client for object stores that speak S3, over Vert.x: signing, requests, uploads in parts, retries. It goes to the address it is given
 * and nowhere else. May use common.
 */
@NullMarked
package io.millrace.store.s3;

import org.jspecify.annotations.NullMarked;
