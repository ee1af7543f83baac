/**
 * Implements {@code handoff lab}, which starts a cluster on the local machine.
 *
 * <p>Start reading at {@code LabCommand}.
 */
@NullMarked
package dev.handoff.lab.command;

import org.jspecify.annotations.NullMarked;
