/**
 * The cluster spec ({@code cluster.yaml}) as immutable values. The YAML reader is in {@code
 * dev.handoff.config}.
 *
 * <p>Start reading at {@code ClusterSpec}.
 */
@NullMarked
package dev.handoff.events.spec;

import org.jspecify.annotations.NullMarked;
