/**
 * Fn's container contract: HTTP over a Unix socket. Uses JDK sockets, because the Java FDK's codec
 * needs a native library that is not in its jar.
 */
@NullMarked
package dev.handoff.oci.fn;

import org.jspecify.annotations.NullMarked;
