/**
 * Connects the command line to an installation in AWS or Oracle Cloud. Changes go through the
 * controller function. Reads go directly to the state store, so they need no operator permissions.
 *
 * <p>Start reading at {@code InstallationClient}.
 */
@NullMarked
package dev.handoff.commands.installation;

import org.jspecify.annotations.NullMarked;
