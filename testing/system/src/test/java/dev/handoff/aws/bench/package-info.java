/** Manual benchmarks. They never fail a build. */
@NullMarked
package dev.handoff.aws.bench;

import org.jspecify.annotations.NullMarked;
