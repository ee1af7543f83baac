/** Settings, credentials and SDK clients for Oracle Cloud. */
@NullMarked
package dev.handoff.oci.client;

import org.jspecify.annotations.NullMarked;
