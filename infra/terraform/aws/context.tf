data "aws_caller_identity" "this" {}

data "aws_partition" "this" {}

data "aws_region" "this" {}

locals {
  tags = { handoff = var.name }

  partition = data.aws_partition.this.partition
  account   = data.aws_caller_identity.this.account_id
  region    = data.aws_region.this.region

  # Built here instead of read from the resources, so a plan shows the final policies.
  arns = {
    topic  = "arn:${local.partition}:sns:${local.region}:${local.account}:${var.name}-alerts"
    failed = "arn:${local.partition}:sqs:${local.region}:${local.account}:${var.name}-failed"
    alarms = "arn:${local.partition}:cloudwatch:${local.region}:${local.account}:alarm:${var.name}-*"
  }
}
