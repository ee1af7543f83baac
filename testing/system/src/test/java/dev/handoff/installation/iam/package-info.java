/** Evaluates the subset of IAM's policy language that Handoff uses. */
@org.jspecify.annotations.NullMarked
package dev.handoff.installation.iam;
