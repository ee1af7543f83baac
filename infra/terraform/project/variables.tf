variable "directory" {
  description = "The directory that `handoff init` wrote, with cluster.yaml and vendor/."
  type        = string
}

variable "name" {
  description = "Name of the installation."
  type        = string
}

variable "deployment" {
  description = "The output `deployment` of the controller's module."
  type        = any
}

variable "beacons" {
  description = "For each cluster: the beacon.yaml of each node."
  type        = map(map(string))
}

variable "attachments" {
  description = "For each cluster: the instance profile or security group that `handoff enroll` attaches to the nodes, or null."
  type        = map(string)
}

variable "launches" {
  description = "For each cluster with pools: what `handoff enroll --launch-template` needs."
  type        = any
  default     = {}
}
