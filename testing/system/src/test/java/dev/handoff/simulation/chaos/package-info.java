@NullMarked
package dev.handoff.simulation.chaos;

import org.jspecify.annotations.NullMarked;
