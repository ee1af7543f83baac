# Tests the OCI acceptance resources with a mock provider. Creates nothing.

mock_provider "oci" {
  source = "../../mocks/oci"
}

mock_provider "oci" {
  alias  = "home"
  source = "../../mocks/oci"
}

variables {
  iam_delay = 0

  run            = "acceptance-duty22"
  tenancy_id     = "ocid1.tenancy.oc1..t"
  region         = "eu-frankfurt-1"
  home_region    = "eu-frankfurt-1"
  compartment_id = "ocid1.compartment.oc1..c"
  image          = "fra.ocir.io/axexample/handoff:1.0"
  beacon         = "tests/beacon.rpm"
}

# These IDs have the real format, because ModulesTest validates the rendered spec.
override_resource {
  target = oci_core_public_ip.this
  values = { id = "ocid1.publicip.oc1.eu-frankfurt-1.p" }
}

override_resource {
  target = oci_core_route_table.this
  values = { id = "ocid1.routetable.oc1.eu-frankfurt-1.r" }
}

override_resource {
  target = oci_core_instance.node["node-a"]
  values = { id = "ocid1.instance.oc1.eu-frankfurt-1.a" }
}

override_resource {
  target = oci_core_instance.node["node-b"]
  values = { id = "ocid1.instance.oc1.eu-frankfurt-1.b" }
}

override_data {
  target = data.oci_core_vnic_attachments.node["node-a"]
  values = { vnic_attachments = [{ vnic_id = "ocid1.vnic.oc1.eu-frankfurt-1.a" }] }
}

override_data {
  target = data.oci_core_vnic_attachments.node["node-b"]
  values = { vnic_attachments = [{ vnic_id = "ocid1.vnic.oc1.eu-frankfurt-1.b" }] }
}

run "the_spec_has_an_address_of_each_kind" {
  assert {
    condition = toset([
      for resource in values(yamldecode(output.spec).groups.front.resources) : resource.type
    ]) == toset(["public-ip", "route", "private-ip", "systemd"])
    error_message = "A public IP, a route and a private IP move with one service."
  }

  assert {
    condition     = yamldecode(output.spec).groups.front.resources.public-ip.private-ip == oci_core_private_ip.this.ip_address
    error_message = "The public IP belongs to the private IP that moves."
  }
}

run "the_nodes_install_the_package_and_carry_out_orders" {
  assert {
    condition = alltrue([
      for name, node in oci_core_instance.node : alltrue([
        for part in [
          "\"node\": \"${name}\"",
          "https://objectstorage.eu-frankfurt-1.oraclecloud.com/p/secret/n/axexample/b/files/o/beacon.rpm",
          "handoff-acceptance.service",
          "handoff-acceptance-orders",
        ] : strcontains(base64decode(node.metadata.user_data), part)
      ])
    ])
    error_message = "A node would have no beacon, nothing to fail over, or would not carry out the order to fail."
  }
}

run "the_client_asks_for_what_only_the_network_reaches" {
  assert {
    condition = alltrue([
      for url in ["http://192.168.1.1/", "http://10.0.0.100/"] :
      strcontains(base64decode(oci_core_instance.client.metadata.user_data), url)
    ])
    error_message = "The route and the private IP would not be measured."
  }
}

run "a_machine_reads_the_package_and_may_not_change_it" {
  assert {
    condition = {
      for name, request in oci_objectstorage_preauthrequest.this : name => request.access_type
    } == { beacon = "ObjectRead", client = "ObjectReadWrite", node-a = "ObjectReadWrite", node-b = "ObjectReadWrite" }
    error_message = "One object each."
  }
}

run "a_package_for_arm_is_refused" {
  command = plan

  variables {
    beacon = "tests/beacon.aarch64.rpm"
  }

  expect_failures = [var.beacon]
}
