/**
 * Clients for an installation. Commands go to the function. Reads go directly to the tables, so
 * they need no operator permissions.
 */
@NullMarked
package dev.handoff.console.installation;

import org.jspecify.annotations.NullMarked;
