/** The calls to a cloud account that set up an installation. */
@NullMarked
package dev.handoff.commands.account;

import org.jspecify.annotations.NullMarked;
