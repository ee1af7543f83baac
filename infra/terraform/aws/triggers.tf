# Urgent beats report a failed service, a finished start or a peer's missed beat. The filter drops regular beats, and
# the controller's own writes, which would cause a loop.
resource "aws_lambda_event_source_mapping" "beats" {
  event_source_arn  = aws_dynamodb_table.nodes.stream_arn
  function_name     = aws_lambda_alias.live.arn
  starting_position = "LATEST"
  batch_size        = 100
  # Two nodes of a cluster may be in different batches. Concurrent evaluations are safe.
  parallelization_factor = 10

  filter_criteria {
    filter {
      pattern = jsonencode({ dynamodb = { NewImage = { by = { S = ["node"] }, urgent = { S = ["1"] } } } })
    }
  }

  # Without these a single bad record blocks its shard for a day.
  maximum_retry_attempts             = 3
  maximum_record_age_in_seconds      = 60
  bisect_batch_on_function_error     = true
  function_response_types            = ["ReportBatchItemFailures"]
  maximum_batching_window_in_seconds = 0

  destination_config {
    on_failure {
      destination_arn = aws_sqs_queue.failed.arn
    }
  }

  depends_on = [aws_iam_role_policy.function]
}

# Fallback for when no node is left to report a failure.
resource "aws_scheduler_schedule" "minute" {
  # checkov:skip=CKV_AWS_297:The event of the schedule holds no secret.
  name                = var.name
  description         = "Makes Handoff's controller evaluate all clusters."
  schedule_expression = "rate(1 minute)"

  flexible_time_window {
    mode = "OFF"
  }

  target {
    arn      = aws_lambda_alias.live.arn
    role_arn = aws_iam_role.scheduler.arn
    input    = jsonencode({ schedule = true })

    # The next minute is as good as a retry.
    retry_policy {
      maximum_event_age_in_seconds = 60
      maximum_retry_attempts       = 0
    }

    dead_letter_config {
      arn = aws_sqs_queue.failed.arn
    }
  }

  depends_on = [aws_iam_role_policy.scheduler]
}
