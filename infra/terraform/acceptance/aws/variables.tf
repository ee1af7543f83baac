variable "run" {
  description = <<-EOT
    Name of this acceptance run and its installation. It is part of every resource name, and the value of the
    `handoff-acceptance` tag on all taggable resources. Nothing else is ever deleted.
  EOT
  type        = string

  validation {
    condition     = can(regex("^acceptance-[a-z0-9]{6}$", var.run))
    error_message = "The name must be acceptance- followed by six lower-case letters or digits."
  }
}

variable "artifact" {
  description = "Path of the function's zip, handoff-aws-lambda.zip."
  type        = string
}

variable "beacon" {
  description = "Path of the beacon's package for the nodes, an .rpm for x86-64."
  type        = string

  validation {
    condition     = fileexists(var.beacon) && endswith(var.beacon, ".rpm")
    error_message = "'${var.beacon}' does not exist or is not an .rpm."
  }
}

variable "emails" {
  description = "Addresses that get the alerts of this run."
  type        = set(string)
  default     = []
}

variable "instance_type" {
  description = "Type of the two nodes and of the client."
  type        = string
  default     = "t3.micro"
}

variable "local" {
  description = <<-EOT
    Whether the target is a local AWS API server. It uses path-style buckets and does not run the function, so a runtime
    that older providers know is enough.
  EOT
  type        = bool
  default     = false
}
