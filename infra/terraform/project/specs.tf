# Reads cluster.yaml, and clusters/NAME/cluster.yaml for further clusters.

locals {
  specs = {
    for name in setunion(["cluster.yaml"], fileset(var.directory, "clusters/*/cluster.yaml")) :
    dirname(name) => yamldecode(file("${var.directory}/${name}"))
  }

  clusters = {
    for directory, spec in local.specs : spec.cluster => {
      directory = directory
      nodes     = try(spec.nodes, {})
      pools     = [for pool in try(spec.pools, {}) : pool["auto-scaling-group"]]
      fence     = try(spec.fence, "none") != "none"
      linked    = can(spec.link)
      link_port = try(spec.link.port, null)
    }
  }

  # Of all clusters together.
  resources = flatten([for spec in local.specs : [for group in values(spec.groups) : values(group.resources)]])
  nodes = merge([
    for name, cluster in local.clusters :
    { for node, keys in cluster.nodes : "${name}/${node}" => merge(keys, { cluster = name }) }
  ]...)
}
