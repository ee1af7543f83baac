# One function handles the schedule, urgent beats and operators, so the schedule keeps it warm.
resource "aws_lambda_function" "controller" {
  # checkov:skip=CKV_AWS_116:Each trigger sends its failed events to the dead-letter queue.
  # checkov:skip=CKV_AWS_117:The controller calls only AWS APIs, and must not depend on the network that it repairs.
  # checkov:skip=CKV_AWS_272:A release is signed with GPG, and not with AWS Signer.
  # checkov:skip=CKV_AWS_50:Each evaluation writes a log line, and Handoff does not use X-Ray.
  function_name = var.name
  description   = "Handoff's controller: decides which node has an address, and moves it there."
  role          = aws_iam_role.function.arn

  filename         = var.artifact
  source_code_hash = filebase64sha256(var.artifact)
  handler          = "dev.handoff.aws.HandoffFunction"
  runtime          = "java25"
  architectures    = ["arm64"]
  memory_size      = var.memory
  # Must cover a full beat timeout (at most two minutes) between two reads of a node.
  timeout = 150

  reserved_concurrent_executions = var.reserved_concurrency

  # Encrypts the variables below, and the snapshots.
  kms_key_arn = var.operations_kms_key_arn

  # Only published versions have snapshots, so all callers invoke the alias.
  publish = true
  snap_start {
    apply_on = "PublishedVersions"
  }

  environment {
    variables = {
      HANDOFF_ACCOUNT   = local.account
      HANDOFF_METRICS   = tostring(var.cluster_metrics)
      HANDOFF_TABLES    = var.name
      JAVA_TOOL_OPTIONS = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
    }
  }

  # The function writes JSON itself. Lambda's JSON format would wrap it and break the metric filters.
  logging_config {
    log_format = "Text"
    log_group  = aws_cloudwatch_log_group.function.name
  }

  tags = local.tags

  depends_on = [aws_iam_role_policy.function, aws_iam_role_policy.operations_key]
}

resource "aws_lambda_alias" "live" {
  name             = "live"
  description      = "The version that schedule, stream and operators invoke."
  function_name    = aws_lambda_function.controller.function_name
  function_version = aws_lambda_function.controller.version
}

# Lambda defaults to six hours and two retries. An event only triggers an evaluation, which the schedule does every
# minute anyway.
resource "aws_lambda_function_event_invoke_config" "live" {
  function_name = aws_lambda_function.controller.function_name
  qualifier     = aws_lambda_alias.live.name

  maximum_event_age_in_seconds = 60
  maximum_retry_attempts       = 0

  destination_config {
    on_failure {
      destination = aws_sqs_queue.failed.arn
    }
  }
}

# Created explicitly to set its retention.
resource "aws_cloudwatch_log_group" "function" {
  # checkov:skip=CKV_AWS_338:The variable log_retention_days sets the retention.
  name              = "/aws/lambda/${var.name}"
  retention_in_days = var.log_retention_days
  kms_key_id        = var.operations_kms_key_arn
  tags              = local.tags
}
