/** Read-only lookups in a cloud account. */
@NullMarked
package dev.handoff.init.account;

import org.jspecify.annotations.NullMarked;
