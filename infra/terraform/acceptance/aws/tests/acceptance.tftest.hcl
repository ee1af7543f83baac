# Tests the acceptance resources with a mock provider. Creates nothing.

mock_provider "aws" {
  source = "../../mocks"
}

variables {
  run = "acceptance-duty22"
  # Any file: the tests do not install it.
  artifact = "main.tf"
  beacon   = "tests/beacon.rpm"
  # The oldest supported provider does not know java25.
}

# These IDs have the real format, because ModulesTest validates the rendered spec.
override_resource {
  target = aws_instance.node["node-a"]
  values = { id = "i-0a", primary_network_interface_id = "eni-0a" }
}

override_resource {
  target = aws_instance.node["node-b"]
  values = { id = "i-0b", primary_network_interface_id = "eni-0b" }
}

override_resource {
  target = aws_eip.this
  values = { allocation_id = "eipalloc-0a" }
}

override_resource {
  target = module.network.aws_route_table.this
  values = { id = "rtb-0a" }
}

run "the_spec_has_an_address_of_each_kind" {
  assert {
    condition = toset([
      for resource in values(yamldecode(output.spec).groups.front.resources) : resource.type
    ]) == toset(["elastic-ip", "route", "private-ip", "systemd"])
    error_message = "An Elastic IP, a route and a private IP move with one service."
  }

  assert {
    condition     = yamldecode(output.spec).groups.front.resources.elastic-ip.allocation == aws_eip.this.allocation_id
    error_message = "The Elastic IP that is moved is the one that was allocated."
  }
}

run "what_moves_and_where_it_may_go_carries_the_tag_of_the_installation" {
  assert {
    condition = aws_eip.this.tags.handoff == "acceptance-duty22" && alltrue([
      for name, tag in aws_ec2_tag.interface :
      tag.resource_id == aws_instance.node[name].primary_network_interface_id &&
      tag.key == "handoff" && tag.value == "acceptance-duty22"
    ])
    error_message = "Without the tag the controller may not move anything."
  }

  assert {
    condition     = alltrue([for node in aws_instance.node : node.source_dest_check == false])
    error_message = "AWS would drop what is sent to the routed address."
  }
}

run "the_nodes_install_the_package_and_the_service" {
  assert {
    condition = alltrue([
      for name, node in aws_instance.node :
      strcontains(node.user_data, "\"node\": \"${name}\"") &&
      strcontains(node.user_data, "s3://${aws_s3_bucket.packages.bucket}/beacon.rpm") &&
      strcontains(node.user_data, "handoff-acceptance.service")
    ])
    error_message = "A node would have no beacon, or nothing to fail over."
  }
}

run "the_client_asks_for_what_only_the_network_reaches" {
  assert {
    condition = alltrue([
      for url in ["http://192.168.1.1/", "http://10.0.0.100/"] :
      strcontains(aws_instance.client.user_data, url)
    ])
    error_message = "The route and the private IP would not be measured."
  }
}

run "another_name_is_refused" {
  command = plan

  variables {
    run = "production"
  }

  expect_failures = [var.run]
}

run "a_package_for_arm_is_refused" {
  command = plan

  variables {
    beacon = "tests/beacon.aarch64.rpm"
  }

  expect_failures = [var.beacon]
}
