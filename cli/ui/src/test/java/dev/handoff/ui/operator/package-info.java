@NullMarked
package dev.handoff.ui.operator;

import org.jspecify.annotations.NullMarked;
