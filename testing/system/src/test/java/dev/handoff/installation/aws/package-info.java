/** Checks recorded AWS requests against AWS's data and the shipped policies. */
@NullMarked
package dev.handoff.installation.aws;

import org.jspecify.annotations.NullMarked;
