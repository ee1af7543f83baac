/** Alerts through OCI Notifications. */
@NullMarked
package dev.handoff.oci.notifications;

import org.jspecify.annotations.NullMarked;
