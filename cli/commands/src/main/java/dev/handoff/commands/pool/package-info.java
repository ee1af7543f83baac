/**
 * Prepares an Auto Scaling group for use as a pool of nodes. This covers its instances, launch
 * template and lifecycle hooks.
 *
 * <p>Start reading at {@code PoolSetup}.
 */
@NullMarked
package dev.handoff.commands.pool;

import org.jspecify.annotations.NullMarked;
