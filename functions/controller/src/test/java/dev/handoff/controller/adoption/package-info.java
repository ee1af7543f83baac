/** Tests of a group's first start. */
@NullMarked
package dev.handoff.controller.adoption;

import org.jspecify.annotations.NullMarked;
