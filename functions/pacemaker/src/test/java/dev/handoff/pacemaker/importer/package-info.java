@NullMarked
package dev.handoff.pacemaker.importer;

import org.jspecify.annotations.NullMarked;
