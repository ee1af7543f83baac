/** Tests that keep the documentation in line with the product. */
@NullMarked
package dev.handoff.tools.docs;

import org.jspecify.annotations.NullMarked;
