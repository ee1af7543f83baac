# Two nodes and an Elastic IP. The provider is a mock: nothing is created.

mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name = "duty"
  # Any file works. It is never run.
  artifact = "main.tf"
  # The newest runtime that the oldest supported provider knows.
  runtime = "java21"
}

run "the_spec_names_what_was_made" {
  assert {
    condition = (
      yamldecode(output.spec).groups.front.resources.address.allocation == aws_eip.web.allocation_id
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
    condition     = aws_eip.web.tags.handoff == "duty"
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
