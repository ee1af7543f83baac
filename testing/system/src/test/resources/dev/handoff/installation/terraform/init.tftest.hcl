# Applies the output of handoff init with a mock provider.

mock_provider "oci" {
  source = "../infra/terraform/mocks/oci"
}

mock_provider "oci" {
  alias  = "home"
  source = "../infra/terraform/mocks/oci"
}

override_resource {
  target = module.clusters.module.node["web"].oci_core_network_security_group.link[0]
  values = { id = "ocid1.networksecuritygroup.oc1..link" }
}

variables {
  tenancy_id = "ocid1.tenancy.oc1..t"
  subnet_id  = "ocid1.subnet.oc1..s"
  iam_delay  = 0
}

run "route" {
  assert {
    condition     = output.deployment.attachment == "ocid1.networksecuritygroup.oc1..link"
    error_message = "handoff enroll must add the group of the link."
  }

  assert {
    condition     = strcontains(join(" ", module.handoff.statements), "route-tables in compartment id ocid1.compartment.oc1..network")
    error_message = "The controller cannot change the route tables of the nodes."
  }

  assert {
    condition     = !strcontains(join(" ", module.handoff.statements), "public-ips")
    error_message = "The controller has permissions that the spec does not need."
  }

  assert {
    condition     = join(",", keys(output.deployment.beacons)) == "n,y"
    error_message = "Terraform read the node names as booleans."
  }
}
