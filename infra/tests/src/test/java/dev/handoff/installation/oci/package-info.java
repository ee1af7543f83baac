/** Tests of the OCI policies and Terraform modules. */
@org.jspecify.annotations.NullMarked
package dev.handoff.installation.oci;
