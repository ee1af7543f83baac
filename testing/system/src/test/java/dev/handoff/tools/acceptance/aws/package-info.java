@NullMarked
package dev.handoff.tools.acceptance.aws;

import org.jspecify.annotations.NullMarked;
