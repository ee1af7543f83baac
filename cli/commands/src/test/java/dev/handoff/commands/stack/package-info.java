@NullMarked
package dev.handoff.commands.stack;

import org.jspecify.annotations.NullMarked;
