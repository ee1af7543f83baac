@NullMarked
package dev.handoff.commands.apply;

import org.jspecify.annotations.NullMarked;
