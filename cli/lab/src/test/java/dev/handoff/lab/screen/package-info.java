@NullMarked
package dev.handoff.lab.screen;

import org.jspecify.annotations.NullMarked;
