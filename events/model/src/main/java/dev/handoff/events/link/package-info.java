/**
 * Messages for the peer link, the optional direct UDP connection between nodes. See
 * docs/explanation/peer-link.md.
 */
@NullMarked
package dev.handoff.events.link;

import org.jspecify.annotations.NullMarked;
