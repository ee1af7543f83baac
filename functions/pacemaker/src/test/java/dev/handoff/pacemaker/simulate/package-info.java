@NullMarked
package dev.handoff.pacemaker.simulate;

import org.jspecify.annotations.NullMarked;
