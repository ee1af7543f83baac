terraform {
  required_version = ">= 1.10"

  required_providers {
    oci = {
      source = "oracle/oci"
      # Validated with 8.3.0, and never applied to a tenancy. See internals/testing.md.
      version = ">= 6.0, < 9.0"
      # Groups, policies and compartments can only be created in the tenancy's home region.
      configuration_aliases = [oci.home]
    }
  }
}
