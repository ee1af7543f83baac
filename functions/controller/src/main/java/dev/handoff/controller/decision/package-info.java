/**
 * The input ({@code Snapshot}) and result ({@code Decision}) of the controller's decision function.
 */
@NullMarked
package dev.handoff.controller.decision;

import org.jspecify.annotations.NullMarked;
