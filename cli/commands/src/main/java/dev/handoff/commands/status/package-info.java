/** The commands that show a cluster: status, history, explain, failcount, dashboard, report. */
@NullMarked
package dev.handoff.commands.status;

import org.jspecify.annotations.NullMarked;
