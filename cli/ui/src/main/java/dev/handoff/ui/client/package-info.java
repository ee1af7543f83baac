/** The interface through which commands read and operate a cluster. */
@NullMarked
package dev.handoff.ui.client;

import org.jspecify.annotations.NullMarked;
