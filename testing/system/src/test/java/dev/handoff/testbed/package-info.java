/**
 * The test bed: booted machines with the packaged beacon, the Lambda zip and the installed command,
 * in a network that behaves as a VPC does. Begin with {@link dev.handoff.testbed.TestBed}.
 */
@NullMarked
package dev.handoff.testbed;

import org.jspecify.annotations.NullMarked;
