/** Publishes the controller's alerts through OCI Notifications. */
@NullMarked
package dev.handoff.oci.notifications;

import org.jspecify.annotations.NullMarked;
