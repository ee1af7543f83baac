# Two spot instances in an Auto Scaling group that share an Elastic IP. Nobody repairs or names them.

module "handoff" {
  source = "../../aws"

  name                = var.name
  artifact            = var.artifact
  emails              = var.emails
  deletion_protection = var.deletion_protection
  pools               = true
}

module "network" {
  source = "../network"

  name = var.name
}

module "node" {
  source = "../../aws-node"

  deployment    = module.handoff.deployment
  policy        = module.handoff.policies.node
  cluster       = "web"
  nodes         = ["auto"]
  package_files = var.package_file == null ? [] : [var.package_file]
  link          = { vpc_id = module.network.vpc }
  setup         = "dnf install --assumeyes nginx"

  permissions_boundary = module.handoff.permissions_boundary
}

data "aws_ssm_parameter" "ami" {
  name = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}

resource "aws_launch_template" "node" {
  name                   = "${var.name}-web"
  image_id               = coalesce(var.ami, nonsensitive(data.aws_ssm_parameter.ami.value))
  instance_type          = var.instance_types[0]
  vpc_security_group_ids = [module.network.security_group, module.node.link_security_group]
  user_data              = base64encode(module.node.user_data["auto"])

  iam_instance_profile {
    name = module.node.instance_profile
  }

  block_device_mappings {
    device_name = "/dev/xvda" # The root device of Amazon Linux. Another image may have another one.

    ebs {
      encrypted   = true
      volume_size = 8
    }
  }

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1 # Containers cannot get the node's credentials.
  }

  # The address points to the interface, which does not inherit the instance's tags.
  tag_specifications {
    resource_type = "network-interface"
    tags          = module.handoff.tag
  }
}

resource "aws_autoscaling_group" "web" {
  name                = "${var.name}-web"
  min_size            = 2
  max_size            = 2
  vpc_zone_identifier = module.network.subnets
  health_check_type   = "EC2"
  capacity_rebalance  = true

  mixed_instances_policy {
    instances_distribution {
      on_demand_percentage_above_base_capacity = 0
      spot_allocation_strategy                 = "price-capacity-optimized"
    }

    launch_template {
      launch_template_specification {
        launch_template_id = aws_launch_template.node.id
        version            = aws_launch_template.node.latest_version
      }

      dynamic "override" {
        for_each = var.instance_types

        content {
          instance_type = override.value
        }
      }
    }
  }

  # Launch a new machine before an old one is terminated.
  instance_maintenance_policy {
    min_healthy_percentage = 100
    max_healthy_percentage = 200
  }

  # A new image or package is rolled out by the next apply.
  instance_refresh {
    strategy = "Rolling"

    preferences {
      min_healthy_percentage = 100
      max_healthy_percentage = 200
    }
  }

  tag {
    key                 = "handoff"
    value               = module.handoff.tag.handoff
    propagate_at_launch = true
  }
}

# The hooks come after the first instances, because no controller knows those before `handoff apply`.
resource "aws_autoscaling_lifecycle_hook" "launch" {
  name                   = "handoff-launch"
  autoscaling_group_name = aws_autoscaling_group.web.name
  lifecycle_transition   = "autoscaling:EC2_INSTANCE_LAUNCHING"
  default_result         = "ABANDON"
  heartbeat_timeout      = 600
}

resource "aws_autoscaling_lifecycle_hook" "terminate" {
  name                   = "handoff-terminate"
  autoscaling_group_name = aws_autoscaling_group.web.name
  lifecycle_transition   = "autoscaling:EC2_INSTANCE_TERMINATING"
  default_result         = "CONTINUE"
  heartbeat_timeout      = 120
}

# Terraform associates it with nothing, so no apply undoes a move.
resource "aws_eip" "web" {
  # checkov:skip=CKV2_AWS_19:Handoff associates this address, and Terraform must not undo a failover.
  domain = "vpc"
  tags   = merge(module.handoff.tag, { Name = "web" })
}
