@NullMarked
package dev.handoff.commands.drill;

import org.jspecify.annotations.NullMarked;
