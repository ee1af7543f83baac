/**
 * The lab's emulated cloud. It implements the controller's cloud interfaces and the endpoints that
 * nodes call.
 *
 * <p>Start reading at {@code EmbeddedCloud}.
 */
@NullMarked
package dev.handoff.lab.cloud;

import org.jspecify.annotations.NullMarked;
