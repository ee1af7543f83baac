/** Calculates an installation's cost from list prices and usage. Pure. */
@NullMarked
package dev.handoff.init.cost;

import org.jspecify.annotations.NullMarked;
