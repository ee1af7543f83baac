/** The token-protected loopback API of a running lab, and its client. */
@NullMarked
package dev.handoff.lab.client;

import org.jspecify.annotations.NullMarked;
