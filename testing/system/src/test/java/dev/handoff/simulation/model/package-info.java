@NullMarked
package dev.handoff.simulation.model;

import org.jspecify.annotations.NullMarked;
