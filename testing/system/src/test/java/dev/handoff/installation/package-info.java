/** Tests of the parts of an AWS installation, evaluated as AWS would. */
@org.jspecify.annotations.NullMarked
package dev.handoff.installation;
