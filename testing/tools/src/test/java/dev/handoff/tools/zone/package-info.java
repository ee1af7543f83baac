/** Simulates many clusters losing an Availability Zone, using the production EC2 adapters. */
@NullMarked
package dev.handoff.tools.zone;

import org.jspecify.annotations.NullMarked;
