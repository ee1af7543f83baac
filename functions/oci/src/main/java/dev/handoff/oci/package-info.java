/** The controller on Oracle Cloud: settings, clients and wiring. */
@NullMarked
package dev.handoff.oci;

import org.jspecify.annotations.NullMarked;
