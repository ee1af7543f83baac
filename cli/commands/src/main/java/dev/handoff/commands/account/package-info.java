/**
 * The cloud API calls that the setup commands make, such as listing an account's instances.
 *
 * <p>Start reading at {@code CloudAccount}.
 */
@NullMarked
package dev.handoff.commands.account;

import org.jspecify.annotations.NullMarked;
