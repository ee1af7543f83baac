/** The one judgement of whether a group is served. It is only reported, never acted on. Pure. */
@NullMarked
package dev.handoff.controller.serving;

import org.jspecify.annotations.NullMarked;
