/** The steps that the controller takes to delete a cluster. This package does no I/O. */
@NullMarked
package dev.handoff.controller.deletion;

import org.jspecify.annotations.NullMarked;
