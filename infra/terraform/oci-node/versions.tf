terraform {
  # Cross-variable validation needs 1.9. Mock providers need 1.7.
  required_version = ">= 1.9"

  required_providers {
    oci = {
      source = "oracle/oci"
      # Written from the provider's documentation and not tested with any version of it. See docs/engineering/testing.md.
      version = ">= 6.0, < 9.0"
      # Groups, policies and compartments can only be created in the tenancy's home region.
      configuration_aliases = [oci.home]
    }
  }
}
