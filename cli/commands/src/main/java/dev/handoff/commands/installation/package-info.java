/**
 * Clients for an installation. Commands go to the function. Reads go directly to the tables, so
 * they need no operator permissions.
 */
@NullMarked
package dev.handoff.commands.installation;

import org.jspecify.annotations.NullMarked;
