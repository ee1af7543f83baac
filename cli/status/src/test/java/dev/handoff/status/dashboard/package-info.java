@NullMarked
package dev.handoff.status.dashboard;

import org.jspecify.annotations.NullMarked;
