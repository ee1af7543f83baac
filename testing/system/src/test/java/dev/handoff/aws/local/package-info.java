@NullMarked
package dev.handoff.aws.local;

import org.jspecify.annotations.NullMarked;
