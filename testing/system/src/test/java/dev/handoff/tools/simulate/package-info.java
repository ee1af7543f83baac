@NullMarked
package dev.handoff.tools.simulate;

import org.jspecify.annotations.NullMarked;
