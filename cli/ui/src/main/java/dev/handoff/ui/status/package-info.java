/**
 * Builds a view of a cluster's status, and formats it for users and scripts.
 *
 * <p>Start reading at {@code ClusterView}.
 */
@NullMarked
package dev.handoff.ui.status;

import org.jspecify.annotations.NullMarked;
