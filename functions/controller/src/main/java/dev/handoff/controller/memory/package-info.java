/**
 * Thread-safe, in-memory implementations of the controller's cloud interfaces. The lab uses them,
 * and tests extend them to inject faults.
 */
@NullMarked
package dev.handoff.controller.memory;

import org.jspecify.annotations.NullMarked;
