@NullMarked
package dev.handoff.commands;

import org.jspecify.annotations.NullMarked;
