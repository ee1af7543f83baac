/**
 * Exit codes and options that all commands share.
 *
 * <p>Start reading at {@code BaseCommand}.
 */
@NullMarked
package dev.handoff.ui;

import org.jspecify.annotations.NullMarked;
