@NullMarked
package dev.handoff.status.report;

import org.jspecify.annotations.NullMarked;
