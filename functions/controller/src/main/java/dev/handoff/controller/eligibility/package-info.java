/** The one answer to whether a node may have a group, with its reason. Pure. */
@NullMarked
package dev.handoff.controller.eligibility;

import org.jspecify.annotations.NullMarked;
