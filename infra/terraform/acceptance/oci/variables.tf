variable "run" {
  description = <<-EOT
    Name of the installation. It is a part of every resource's name, and the value of the tag `handoff-acceptance`.
    Change it to run two tests in one tenancy.
  EOT
  type        = string
  default     = "acceptance-manual"

  validation {
    condition     = can(regex("^acceptance-[a-z0-9]{6}$", var.run))
    error_message = "The name must be acceptance- followed by six lower-case letters or digits."
  }
}

variable "tenancy_id" {
  description = "OCID of the tenancy."
  type        = string
}

variable "region" {
  description = "The region, such as eu-frankfurt-1."
  type        = string
}

variable "home_region" {
  description = "The tenancy's home region, where groups and policies are made; null: the value of `region`."
  type        = string
  default     = null
}

variable "compartment_id" {
  description = "OCID of the compartment for all resources, ideally an empty one."
  type        = string
}

variable "image" {
  description = "The function's image with its tag, in OCIR."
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

variable "shape" {
  description = "Flexible shape for the two nodes and the client."
  type        = string
  default     = "VM.Standard.E4.Flex"
}

variable "iam_delay" {
  description = "Seconds that the first apply waits until Oracle's services know a new compartment or policy."
  type        = number
  default     = 90
}
