/**
 * The commands that show a cluster: status, history, explain, failcount, dashboard, report.
 *
 * <p>Start reading at {@code StatusCommand}.
 */
@NullMarked
package dev.handoff.commands.status;

import org.jspecify.annotations.NullMarked;
