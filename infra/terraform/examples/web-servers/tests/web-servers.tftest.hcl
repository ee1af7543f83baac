# Two nodes and each type of address. The provider is a mock: nothing is created.

mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name = "duty"
  # Any file works. It is never run.
  artifact = "main.tf"
  # The newest runtime that the oldest supported provider knows.
}

# These IDs have the real format, because ModulesTest validates the rendered spec.
override_resource {
  target = aws_instance.node["srv-lb01"]
  values = { id = "i-0a", primary_network_interface_id = "eni-0a" }
}

override_resource {
  target = aws_instance.node["srv-lb02"]
  values = { id = "i-0b", primary_network_interface_id = "eni-0b" }
}

override_resource {
  target = aws_network_interface.node["srv-lb01"]
  values = { id = "eni-01" }
}

override_resource {
  target = aws_network_interface.node["srv-lb02"]
  values = { id = "eni-02" }
}

override_resource {
  target = aws_eip.web
  values = { allocation_id = "eipalloc-0a" }
}

override_resource {
  target = module.network.aws_route_table.this
  values = { id = "rtb-0a" }
}

run "the_spec_names_what_was_made" {
  assert {
    condition = (
      yamldecode(output.spec).groups.front.resources.address.allocation == aws_eip.web[0].allocation_id
    )
    error_message = "The Elastic IP that is moved is the one that was allocated."
  }

  assert {
    condition = {
      for name, node in yamldecode(output.spec).nodes : name => [node.instance, node.interface]
      } == {
      for name, instance in aws_instance.node : name => [instance.id, instance.primary_network_interface_id]
    }
    error_message = "Instance and interface of each node, as they are."
  }

  assert {
    condition     = yamldecode(output.spec).alerts.topic == output.deployment.topic
    error_message = "Alerts go to the installation's topic."
  }

  assert {
    condition = can(yamldecode(output.spec).link) && alltrue([
      for node in aws_instance.node : contains(node.vpc_security_group_ids, module.node.link_security_group)
    ])
    error_message = "The spec must turn the link on, and each node must be in its security group."
  }
}

run "what_moves_and_where_it_may_go_carries_the_tag" {
  assert {
    condition     = alltrue([for instance in aws_instance.node : instance.tags.handoff == "duty"])
    error_message = "Without the tag no node can be powered off."
  }

  assert {
    condition     = aws_eip.web[0].tags.handoff == "duty"
    error_message = "Without the tag the controller may not move the Elastic IP."
  }

  assert {
    condition = alltrue([
      for name, tag in aws_ec2_tag.interface :
      tag.resource_id == aws_instance.node[name].primary_network_interface_id &&
      tag.key == "handoff" && tag.value == "duty"
    ])
    error_message = "Without the tag on the interfaces the controller may not move it there."
  }
}

run "nodes_have_the_profile_and_the_script_of_their_own" {
  assert {
    condition = alltrue([
      for name, instance in aws_instance.node :
      instance.iam_instance_profile == "duty-node" &&
      strcontains(instance.user_data, "\"node\": \"${name}\"") &&
      one(instance.metadata_options).http_tokens == "required"
    ])
    error_message = "A node would not know who it is, or not be let write its beats."
  }
}

run "a_route_points_to_a_node_that_takes_what_it_brings" {
  variables {
    address_type = "route"
  }

  assert {
    condition = yamldecode(output.spec).groups.front.resources.address == {
      type        = "route"
      destination = "192.168.1.1/32"
      tables      = [aws_route.web[0].route_table_id]
      loopback    = true
    } && aws_route.web[0].destination_cidr_block == "192.168.1.1/32"
    error_message = "The route that is moved is the one that was made, in its table."
  }

  assert {
    condition     = alltrue([for instance in aws_instance.node : !instance.source_dest_check])
    error_message = "With the source/destination check AWS drops what the route brings."
  }

  assert {
    condition     = module.network.route_table_tags.handoff == "duty"
    error_message = "Without the tag the controller may not change the route."
  }

  assert {
    condition = length(aws_ec2_tag.interface) == 2 && alltrue([
      for name, tag in aws_ec2_tag.interface :
      tag.resource_id == aws_instance.node[name].primary_network_interface_id &&
      tag.key == "handoff" && tag.value == "duty"
    ])
    error_message = "Without the tag on the interfaces the controller may not move it there."
  }

  assert {
    condition     = length(aws_eip.web) == 0
    error_message = "An unused Elastic IP costs money."
  }
}

run "only_the_first_node_has_a_private_ip_at_first" {
  variables {
    address_type = "private-ip"
  }

  assert {
    condition = yamldecode(output.spec).groups.front.resources.address == {
      type    = "private-ip"
      address = "10.0.0.200"
      prefix  = 24
    }
    error_message = "The address, with the prefix of its subnet."
  }

  assert {
    condition = {
      for name, interface in aws_network_interface.node : name => join(", ", interface.private_ip_list)
      } == {
      srv-lb01 = "10.0.0.11, 10.0.0.200"
      srv-lb02 = "10.0.0.12"
    }
    error_message = "Its own address comes first; only one node has the shared one."
  }

  assert {
    condition     = length(distinct([for interface in aws_network_interface.node : interface.subnet_id])) == 1
    error_message = "A private IP cannot leave its subnet."
  }
}

run "the_nodes_of_a_private_ip_have_tagged_interfaces_of_their_own" {
  variables {
    address_type = "private-ip"
  }

  assert {
    condition = alltrue([
      for name, instance in aws_instance.node :
      one(instance.primary_network_interface).network_interface_id == aws_network_interface.node[name].id &&
      yamldecode(output.spec).nodes[name].interface == aws_network_interface.node[name].id
    ])
    error_message = "The separate interface is the one that the node has, and that the spec names."
  }

  assert {
    condition     = alltrue([for interface in aws_network_interface.node : interface.tags.handoff == "duty"])
    error_message = "Without the tag the controller may not take the address from a node, nor give it to one."
  }

  assert {
    condition = alltrue([
      for interface in aws_network_interface.node : contains(interface.security_groups, module.node.link_security_group)
    ])
    error_message = "Each node must be in the link's security group."
  }
}

run "another_type_is_refused" {
  command = plan

  variables {
    address_type = "eip"
  }

  expect_failures = [var.address_type]
}
