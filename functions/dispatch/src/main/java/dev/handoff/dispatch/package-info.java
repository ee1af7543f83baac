/** Handles the invocations of a function, independently of the cloud. */
@NullMarked
package dev.handoff.dispatch;

import org.jspecify.annotations.NullMarked;
