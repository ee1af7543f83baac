@NullMarked
package dev.handoff.console;

import org.jspecify.annotations.NullMarked;
