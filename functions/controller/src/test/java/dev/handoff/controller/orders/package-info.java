/** Tests of the orders and plans that the controller sends to nodes. */
@NullMarked
package dev.handoff.controller.orders;

import org.jspecify.annotations.NullMarked;
