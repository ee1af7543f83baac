@NullMarked
package dev.handoff.init.cost;

import org.jspecify.annotations.NullMarked;
