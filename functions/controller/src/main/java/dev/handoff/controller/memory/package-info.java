/** Thread-safe ports in memory. The lab runs on them, and tests extend them with faults. */
@NullMarked
package dev.handoff.controller.memory;

import org.jspecify.annotations.NullMarked;
