/** The controller on AWS: entry point and wiring. */
@NullMarked
package dev.handoff.aws;

import org.jspecify.annotations.NullMarked;
