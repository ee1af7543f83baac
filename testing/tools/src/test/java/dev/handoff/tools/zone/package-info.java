/** A fleet that loses a zone: the simulation with the production adapters for EC2. */
@NullMarked
package dev.handoff.tools.zone;

import org.jspecify.annotations.NullMarked;
