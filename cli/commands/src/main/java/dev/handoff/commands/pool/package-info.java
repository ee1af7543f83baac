/** Prepares an Auto Scaling group: its members, its launch template and its hooks. */
@NullMarked
package dev.handoff.commands.pool;

import org.jspecify.annotations.NullMarked;
