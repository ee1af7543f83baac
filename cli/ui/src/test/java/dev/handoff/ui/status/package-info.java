@NullMarked
package dev.handoff.ui.status;

import org.jspecify.annotations.NullMarked;
