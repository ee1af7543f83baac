/** Tests of the OCI policies and the function's image. */
@org.jspecify.annotations.NullMarked
package dev.handoff.installation.oci;
