/**
 * The read-only checks of AWS, which verify that a spec's addresses can move to its nodes. The
 * scheduled runs, {@code init}, {@code apply} and {@code doctor} share them.
 *
 * <p>Start reading at {@code AwsInspection}.
 */
@NullMarked
package dev.handoff.aws.preflight;

import org.jspecify.annotations.NullMarked;
