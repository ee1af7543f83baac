/** The commands that show a cluster: status, history, explain, failcount, dashboard, report. */
@NullMarked
package dev.handoff.console.status;

import org.jspecify.annotations.NullMarked;
