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
  description = "URL and SHA-256 of the beacon's .deb; null: the image has it."
  type        = object({ url = string, sha256 = string })
  default     = null
}

variable "ami" {
  description = "The nodes' machine image; null: the newest Debian 12 for x86-64. It needs apt and conntrack-tools 1.4.7."
  type        = string
  default     = null
}

variable "instance_type" {
  description = "The nodes' type."
  type        = string
  default     = "t3.micro"
}

variable "fallback" {
  description = "true: also create a NAT gateway, which gets the route while no node can have it. AWS bills it by the hour."
  type        = bool
  default     = false
}
