# The run reads a copy of each alert from this queue.
resource "aws_sqs_queue" "alerts" {
  name                    = "${var.run}-alerts"
  sqs_managed_sse_enabled = true
}

resource "aws_sqs_queue_policy" "alerts" {
  queue_url = aws_sqs_queue.alerts.url

  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Alerts"
      Effect    = "Allow"
      Principal = { Service = "sns.amazonaws.com" }
      Action    = "sqs:SendMessage"
      Resource  = aws_sqs_queue.alerts.arn
      Condition = { ArnEquals = { "aws:SourceArn" = module.handoff.topic } }
    }]
  })
}

resource "aws_sns_topic_subscription" "alerts" {
  topic_arn = module.handoff.topic
  protocol  = "sqs"
  endpoint  = aws_sqs_queue.alerts.arn

  depends_on = [aws_sqs_queue_policy.alerts]
}

# This queue stands for a paging service. It has the filter policy of docs/handbook/notifications.md.
resource "aws_sqs_queue" "pages" {
  name                    = "${var.run}-pages"
  sqs_managed_sse_enabled = true
}

resource "aws_sqs_queue_policy" "pages" {
  queue_url = aws_sqs_queue.pages.url

  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Pages"
      Effect    = "Allow"
      Principal = { Service = "sns.amazonaws.com" }
      Action    = "sqs:SendMessage"
      Resource  = aws_sqs_queue.pages.arn
      Condition = { ArnEquals = { "aws:SourceArn" = module.handoff.topic } }
    }]
  })
}

resource "aws_sns_topic_subscription" "pages" {
  topic_arn = module.handoff.topic
  protocol  = "sqs"
  endpoint  = aws_sqs_queue.pages.arn

  filter_policy = <<-EOT
    {"$or": [{"severity": ["critical"]}, {"resolves": ["true"]}]}
  EOT

  depends_on = [aws_sqs_queue_policy.pages]
}
