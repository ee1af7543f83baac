/**
 * The controller's state in one bucket: records, journal, orders and plans.
 *
 * <p>Start reading at {@code ObjectStorageClusterStore}.
 */
@NullMarked
package dev.handoff.oci.objectstorage;

import org.jspecify.annotations.NullMarked;
