/** Holds what tests have sent to AWS against AWS's own data and the shipped policies. */
@NullMarked
package dev.handoff.installation.aws;

import org.jspecify.annotations.NullMarked;
