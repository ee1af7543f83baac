@NullMarked
package dev.handoff.ui.dashboard;

import org.jspecify.annotations.NullMarked;
