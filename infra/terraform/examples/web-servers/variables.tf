variable "address_type" {
  description = <<-EOT
    What moves between the nodes: `elastic-ip` or `route`, with the nodes in two zones, or `private-ip`, with both in
    one subnet.
  EOT
  type        = string
  default     = "elastic-ip"

  validation {
    condition     = contains(["elastic-ip", "route", "private-ip"], var.address_type)
    error_message = "The type must be elastic-ip, route or private-ip."
  }
}

variable "address" {
  description = <<-EOT
    The address that internal clients use. For a route it must be outside the network's CIDR block; null: 192.168.1.1.
    A private IP must be free in the subnet; null: 10.0.0.200. An Elastic IP does not use it.
  EOT
  type        = string
  default     = null
}

variable "name" {
  description = "Name of the installation."
  type        = string
  default     = "handoff"
}

variable "artifact" {
  description = "Path of handoff-aws-lambda.zip."
  type        = string
}

variable "emails" {
  description = "Recipients of alerts and alarms."
  type        = set(string)
  default     = []
}

variable "deletion_protection" {
  description = "false: `terraform destroy` may delete the tables."
  type        = bool
  default     = true
}

variable "package" {
  description = <<-EOT
    URL and SHA-256 of the beacon's .rpm; null: the image has it. The nodes of a private IP have no public address and
    reach only S3 and DynamoDB, so use s3:// with a bucket in the same region for them.
  EOT
  type        = object({ url = string, sha256 = string })
  default     = null
}

variable "ami" {
  description = "The nodes' machine image; null: the newest Amazon Linux 2023 for x86-64."
  type        = string
  default     = null
}

variable "instance_type" {
  description = "The nodes' type."
  type        = string
  default     = "t3.micro"
}
