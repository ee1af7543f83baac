locals {
  name = var.deployment.bucket
  tags = { handoff = local.name }
}

# One stream per node, so IAM authenticates the sender and no key is needed.
resource "oci_streaming_stream" "node" {
  for_each = var.nodes

  # The function finds it by this name.
  name               = "${local.name}.${var.cluster}.${each.key}"
  stream_pool_id     = var.deployment.streamPool
  partitions         = 1
  retention_in_hours = var.retention_in_hours
  freeform_tags      = local.tags
}
