/** Acceptance runs on AWS, and on a local AWS API server with beacons on this machine. */
@NullMarked
package dev.handoff.tools.acceptance.aws;

import org.jspecify.annotations.NullMarked;
