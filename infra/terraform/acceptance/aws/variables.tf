variable "run" {
  description = <<-EOT
    Name of the installation. It is a part of every resource's name, and the value of the tag `handoff-acceptance`.
    Change it to run two tests in one account.
  EOT
  type        = string
  default     = "acceptance-manual"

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

  validation {
    condition     = !strcontains(basename(var.beacon), "aarch64")
    error_message = "'${var.beacon}' is for ARM, and the nodes are x86-64."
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

variable "region" {
  description = "The region, such as eu-central-1; null: AWS_REGION, or the region of your profile."
  type        = string
  default     = null
}
