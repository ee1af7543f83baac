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

variable "package_file" {
  description = "Path of the beacon's .rpm, which Terraform puts into a bucket; null: the image has it."
  type        = string
  default     = null
}

variable "ami" {
  description = "The nodes' machine image; null: the newest Amazon Linux 2023 for x86-64."
  type        = string
  default     = null
}

variable "instance_types" {
  description = "The types that the nodes may have. With several, spot capacity is less likely to run out."
  type        = list(string)
  default     = ["t3.micro", "t3a.micro", "t3.small"]
}
