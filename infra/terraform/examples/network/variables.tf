variable "name" {
  description = "Name of the network."
  type        = string
}

variable "cidr" {
  description = "CIDR block, /16 to /20. Each subnet takes 1/256 of it."
  type        = string
  default     = "10.0.0.0/16"
}

variable "subnets" {
  description = "Number of subnets, one per zone. A private IP cannot leave its subnet."
  type        = number
  default     = 2

  validation {
    condition     = var.subnets >= 1 && var.subnets <= 2
    error_message = "One subnet or two."
  }
}

variable "route_table_tags" {
  description = "Tags of the route table. With `handoff` the controller may change its routes."
  type        = map(string)
  default     = {}
}
