@NullMarked
package dev.handoff.commands.change;

import org.jspecify.annotations.NullMarked;
