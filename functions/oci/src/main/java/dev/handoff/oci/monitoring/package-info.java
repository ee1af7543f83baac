/** Publishes the controller's health metrics to OCI Monitoring, where alarms watch them. */
@NullMarked
package dev.handoff.oci.monitoring;

import org.jspecify.annotations.NullMarked;
