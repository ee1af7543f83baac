/**
 * The interface through which commands read and operate a cluster.
 *
 * <p>Start reading at {@code ClusterClient}.
 */
@NullMarked
package dev.handoff.ui.client;

import org.jspecify.annotations.NullMarked;
