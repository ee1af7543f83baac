output "deployment" {
  description = "Installation settings for the CLI: `terraform output -json deployment`."
  value = {
    region   = local.region
    account  = local.account
    tables   = var.name
    function = aws_lambda_alias.live.arn
    topic    = aws_sns_topic.alerts.arn
  }
}

output "nodes_table" {
  description = "Value of `table` in a beacon's configuration. The `aws-node` module sets it."
  value       = aws_dynamodb_table.nodes.name
}

output "topic" {
  description = "ARN of the topic for alerts, as a spec names it: `alerts: {topic: …}`."
  value       = aws_sns_topic.alerts.arn
}

output "failed" {
  description = "URL of the dead-letter queue."
  value       = aws_sqs_queue.failed.url
}

output "tag" {
  description = "The tag of everything that the controller may move, and of the interfaces that it may move to."
  value       = local.tags

  # Setting a tag that is already there succeeds. A copy of the files without the state would adopt the tags of the live
  # installation, and its destroy would remove them. Creating a table whose name is taken fails.
  depends_on = [aws_dynamodb_table.nodes]
}

output "policies" {
  description = "ARNs of the node, operator and viewer policies. Operators also need the viewer policy."
  value = {
    node     = aws_iam_policy.node.arn
    operator = aws_iam_policy.operator.arn
    viewer   = aws_iam_policy.viewer.arn
  }
}

output "permissions_boundary" {
  description = "The boundary of the roles, or null. Pass it to the `aws-node` module, so that the nodes' role gets it too."
  value       = var.permissions_boundary
}

output "roles" {
  description = "Names of the roles of the function and of the schedule."
  value = {
    function  = aws_iam_role.function.name
    scheduler = aws_iam_role.scheduler.name
  }
}

output "function_version" {
  description = "The live function version. To roll back, point the alias `live` to an earlier one."
  value       = aws_lambda_function.controller.version
}

output "stream" {
  description = "ARN of the stream that brings urgent heartbeats."
  value       = aws_dynamodb_table.nodes.stream_arn
}

output "log_group" {
  description = "Name of the function's log group."
  value       = aws_cloudwatch_log_group.function.name
}

output "dashboard" {
  description = "URL of the dashboard. Null unless `dashboard` is set."
  value = !var.dashboard ? null : format(
    "https://%s.console.aws.amazon.com/cloudwatch/home?region=%s#dashboards/dashboard/%s",
    local.region, local.region, aws_cloudwatch_dashboard.this[0].dashboard_name
  )
}
