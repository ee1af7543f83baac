/** The interface through which commands read and operate a cluster. */
@NullMarked
package dev.handoff.status.client;

import org.jspecify.annotations.NullMarked;
