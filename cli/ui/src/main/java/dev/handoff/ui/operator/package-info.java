/**
 * Operator commands such as move, ban and standby. The command line, lab scenarios and the lab
 * prompt share these definitions.
 *
 * <p>Start reading at {@code OperatorVerbs}.
 */
@NullMarked
package dev.handoff.ui.operator;

import org.jspecify.annotations.NullMarked;
