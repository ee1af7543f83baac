variable "name" {
  description = <<-EOT
    Name of this installation. Bucket, stream pool, function, topics, alarms, groups and policies are named after it.
    Must be unique in the tenancy, like bucket and group names.
  EOT
  type        = string
  default     = "handoff"

  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{0,29}$", var.name))
    error_message = "The name begins with a letter and has at most 30 lower-case letters, digits and hyphens."
  }
}

variable "tenancy_id" {
  description = "OCID of the tenancy: dynamic groups belong to it."
  type        = string

  validation {
    condition     = startswith(var.tenancy_id, "ocid1.tenancy.")
    error_message = "The OCID of a tenancy begins with ocid1.tenancy."
  }
}

variable "region" {
  description = "Region of the default (not home) provider, such as eu-frankfurt-1."
  type        = string

  validation {
    condition     = can(regex("^[a-z]+-[a-z0-9-]+-[0-9]+$", var.region))
    error_message = "A region's identifier, such as eu-frankfurt-1, not its key (FRA)."
  }
}

variable "compartment_id" {
  description = <<-EOT
    OCID of the compartment for all resources. If null, one is created in `parent_id` and named after the installation.
    A dedicated compartment limits the permissions that Oracle cannot scope to one topic or stream.
  EOT
  type        = string
  default     = null

  validation {
    condition     = var.compartment_id == null ? true : startswith(var.compartment_id, "ocid1.compartment.")
    error_message = "Must be a compartment OCID (ocid1.compartment.…). The tenancy is too broad."
  }
}

variable "parent_id" {
  description = "OCID of the parent for a new compartment. Defaults to the tenancy."
  type        = string
  default     = null
}

variable "network_compartment_ids" {
  description = <<-EOT
    OCIDs of the compartments with the subnets, public IPs, route tables and gateways. VNICs and private IPs belong to
    their subnet's compartment. The controller may move only addresses in these. Defaults to the installation's. The
    tenancy's OCID stands for the root compartment, and so includes all others.
  EOT
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for id in var.network_compartment_ids : startswith(id, "ocid1.compartment.") || id == var.tenancy_id])
    error_message = "Each element must be a compartment's OCID (ocid1.compartment.…), or the tenancy's."
  }
}

variable "instance_compartment_ids" {
  description = "OCIDs of the compartments with the instances, for `fence`. Defaults to the network's."
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for id in var.instance_compartment_ids : startswith(id, "ocid1.compartment.") || id == var.tenancy_id])
    error_message = "Each element must be a compartment's OCID (ocid1.compartment.…), or the tenancy's."
  }
}

variable "iam_delay" {
  description = "Seconds that the first apply waits (with `sleep`) until Oracle's services know a new compartment or policy."
  type        = number
  default     = 90

  validation {
    condition     = var.iam_delay >= 0 && floor(var.iam_delay) == var.iam_delay
    error_message = "Whole seconds."
  }
}

variable "subnet_ids" {
  description = <<-EOT
    Subnet OCIDs for the function: one regional subnet, or up to three in single availability domains. They must reach
    Oracle's services through a service, NAT or internet gateway. Changing them replaces both functions and their OCIDs.
    Then give each node its new beacon.yaml (output `beacons` of the oci-node module), restart its beacon, and rewrite
    the `deployment` file. Until then no beacon reaches the controller, and nothing fails over.
  EOT
  type        = list(string)

  validation {
    condition     = length(var.subnet_ids) >= 1 && length(var.subnet_ids) <= 3
    error_message = "One subnet, or up to three."
  }
}

variable "network_security_group_ids" {
  description = "OCIDs of network security groups for the function. It opens connections by HTTPS, and accepts none."
  type        = set(string)
  default     = []
}

variable "image" {
  description = "The function's image with its tag, in a registry (OCIR) of the same region: see docs/get-started/oci.md."
  type        = string

  validation {
    condition     = can(regex("^([a-z0-9-]+\\.ocir\\.io|ocir\\.[a-z0-9-]+\\.oci\\.[a-z0-9.-]+)/.+:[A-Za-z0-9_.-]+$", var.image))
    error_message = "An image of OCIR with its tag, such as fra.ocir.io/NAMESPACE/handoff:1.0."
  }
}

variable "memory" {
  description = "The function's memory in MB. Its share of a processor grows with it."
  type        = number
  default     = 1024

  validation {
    condition     = contains([256, 512, 1024, 2048, 3072], var.memory)
    error_message = "256, 512, 1024, 2048 or 3072 MB; a Java function does not run with 128."
  }
}

variable "timeout" {
  description = "Invocation timeout in seconds. Must cover a full heartbeat timeout between two reads of a node."
  type        = number
  default     = 150

  validation {
    condition     = var.timeout >= 60 && var.timeout <= 300
    error_message = "Between 60 and 300 seconds."
  }
}

variable "provisioned_concurrency" {
  description = <<-EOT
    Provisioned concurrency units, or 0 for none. They avoid cold starts for urgent heartbeats and are billed while idle. Ten
    units of 1024 MB cost roughly 90 USD a month.
  EOT
  type        = number
  default     = 0

  validation {
    condition     = var.provisioned_concurrency >= 0 && var.provisioned_concurrency % (var.memory <= 256 ? 20 : 10) == 0
    error_message = "A multiple of 10 (of 20 with 256 MB), or 0 for none."
  }
}

variable "moves" {
  description = "Kinds of addresses that the controller may move: private-ip, public-ip, route, ipv6."
  type        = set(string)
  default     = ["private-ip"]

  validation {
    condition     = length(setsubtract(var.moves, ["private-ip", "public-ip", "route", "ipv6"])) == 0
    error_message = "Allowed values: private-ip, public-ip, route, ipv6."
  }

  validation {
    condition     = length(var.moves) > 0
    error_message = "Specify at least one kind of address."
  }
}

variable "fence" {
  description = <<-EOT
    Whether the controller may power off instances in `instance_compartment_ids`. Needed where a cluster's spec says
    `fence: stop`, and for nothing else.
  EOT
  type        = bool
  default     = false
}

variable "emails" {
  description = "Addresses that get every alert and alarm. Each has to be confirmed from the mail that Oracle sends to it."
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for email in var.emails : can(regex("^[^@[:space:]]+@[^@[:space:]]+$", email))])
    error_message = "Each element must be an e-mail address."
  }
}

variable "alarm_topics" {
  description = <<-EOT
    OCIDs of additional topics for controller alarms, such as an operations team's. They get alarms even if this
    installation's topic is broken. Each topic has its own alarms.
  EOT
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for id in var.alarm_topics : startswith(id, "ocid1.onstopic.")])
    error_message = "Each element must be a topic OCID, ocid1.onstopic.…"
  }
}

variable "silence" {
  description = <<-EOT
    Minutes without an invocation before an alarm fires. Use 0 to disable it if all beacons have `evaluation-interval: 0`.
  EOT
  type        = number
  default     = 5

  validation {
    condition     = var.silence >= 0 && var.silence <= 60 && floor(var.silence) == var.silence
    error_message = "Whole minutes, at most 60; or 0 for never."
  }
}

variable "schedule" {
  description = "Whether Resource Scheduler invokes the controller hourly (its shortest interval) to correct drift."
  type        = bool
  default     = true
}

variable "connectors" {
  description = <<-EOT
    Streams that a connector delivers to the function, with arbitrary keys: {"web.srv-lb01" = OCID}. Only needed for
    machines that may not invoke the function directly. It is slower, and every heartbeat adds to the invocations.
  EOT
  type        = map(string)
  default     = {}

  validation {
    condition     = alltrue([for id in values(var.connectors) : startswith(id, "ocid1.stream.")])
    error_message = "Each value must be a stream OCID, ocid1.stream.…"
  }
}

variable "journal_retention_days" {
  description = "How long entries of the journal are kept."
  type        = number
  default     = 365

  validation {
    condition     = var.journal_retention_days >= 1
    error_message = "At least one day."
  }
}

variable "log_retention_days" {
  description = "How long the function's log is kept. The journal, which says what happened and why, is in the bucket."
  type        = number
  default     = 30

  validation {
    condition     = contains([30, 60, 90, 120, 150, 180], var.log_retention_days)
    error_message = "Oracle keeps logs for 30, 60, 90, 120, 150 or 180 days."
  }
}

variable "viewers" {
  description = "Names of IAM groups that may see status, history and explanations: GROUP, or DOMAIN/GROUP."
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for group in var.viewers : can(regex("^([A-Za-z0-9_.-]+/)?[A-Za-z0-9_.-]+$", group))])
    error_message = "A group's name, or DOMAIN/GROUP."
  }
}

variable "operators" {
  description = "Names of IAM groups that may send commands. They also get read access."
  type        = set(string)
  default     = []

  validation {
    condition     = alltrue([for group in var.operators : can(regex("^([A-Za-z0-9_.-]+/)?[A-Za-z0-9_.-]+$", group))])
    error_message = "A group's name, or DOMAIN/GROUP."
  }
}
