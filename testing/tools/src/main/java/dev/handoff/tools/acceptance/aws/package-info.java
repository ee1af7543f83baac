/** The AWS-specific part of {@code handoff acceptance}. */
@NullMarked
package dev.handoff.tools.acceptance.aws;

import org.jspecify.annotations.NullMarked;
