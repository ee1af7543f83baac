/**
 * Receives invocations from Fn, the platform behind OCI Functions, as HTTP over a Unix socket. Uses
 * JDK sockets, because Fn's own Java codec needs a native library that its jar does not include.
 */
@NullMarked
package dev.handoff.oci.fn;

import org.jspecify.annotations.NullMarked;
