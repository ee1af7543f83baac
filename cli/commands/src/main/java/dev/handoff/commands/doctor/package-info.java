/**
 * Implements {@code handoff doctor}, which finds problems that would prevent a failover and
 * suggests fixes. The checks change nothing.
 *
 * <p>Start reading at {@code DoctorCommand}.
 */
@NullMarked
package dev.handoff.commands.doctor;

import org.jspecify.annotations.NullMarked;
