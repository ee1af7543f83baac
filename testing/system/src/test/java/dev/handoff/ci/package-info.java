/** Tests of the scripts in {@code .ci}, the workflows, and the division of tests into shards. */
@org.jspecify.annotations.NullMarked
package dev.handoff.ci;
