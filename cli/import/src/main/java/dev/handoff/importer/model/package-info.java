/**
 * The model of a Pacemaker configuration, common to a CIB and the output of {@code crm configure
 * show}.
 *
 * <p>Start reading at {@code Configuration}.
 */
@NullMarked
package dev.handoff.importer.model;

import org.jspecify.annotations.NullMarked;
