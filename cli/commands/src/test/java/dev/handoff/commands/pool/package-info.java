@NullMarked
package dev.handoff.commands.pool;

import org.jspecify.annotations.NullMarked;
