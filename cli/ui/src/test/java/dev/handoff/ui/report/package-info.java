@NullMarked
package dev.handoff.ui.report;

import org.jspecify.annotations.NullMarked;
