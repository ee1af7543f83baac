/**
 * Reads Pacemaker's XML configuration, the cluster information base (CIB).
 *
 * <p>Start reading at {@code ConfigurationReader}.
 */
@NullMarked
package dev.handoff.importer.cib;

import org.jspecify.annotations.NullMarked;
