/** How the lab tells what happens: as a story for people, as lines of JSON for scripts. */
@NullMarked
package dev.handoff.lab.scenario;

import org.jspecify.annotations.NullMarked;
