/** Implements {@code handoff validate}, which checks a spec or a lab scenario for errors. */
@NullMarked
package dev.handoff.commands.validate;

import org.jspecify.annotations.NullMarked;
