/** Tests of the packaged beacon on a pair of machines in the test bed's network. */
@NullMarked
package dev.handoff.packages.network;

import org.jspecify.annotations.NullMarked;
