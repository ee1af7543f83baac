# Reads cluster.yaml, and clusters/NAME/cluster.yaml for further clusters.

locals {
  specs = {
    for name in setunion(["cluster.yaml"], fileset(var.directory, "clusters/*/cluster.yaml")) :
    dirname(name) => yamldecode(file("${var.directory}/${name}"))
  }

  # Before an uninstall, users delete the entries of what no longer exists. That can leave `nodes`, `pools` or
  # `resources` null, which merge() turns into an empty map, and a link without any node.
  nodes_by_directory = { for directory, spec in local.specs : directory => merge({}, try(spec.nodes, {})) }
  pools_by_directory = { for directory, spec in local.specs : directory => merge({}, try(spec.pools, {})) }

  clusters = {
    for directory, spec in local.specs : spec.cluster => {
      directory = directory
      nodes     = local.nodes_by_directory[directory]
      pools     = [for pool in local.pools_by_directory[directory] : pool["auto-scaling-group"]]
      fence     = try(spec.fence, "none") != "none"
      linked    = can(spec.link) && length(local.nodes_by_directory[directory]) + length(local.pools_by_directory[directory]) > 0
      link_port = try(spec.link.port, null)
    }
  }

  # Of all clusters together.
  resources = flatten([for spec in local.specs : [for group in values(spec.groups) : values(merge({}, group.resources))]])
  nodes = merge([
    for name, cluster in local.clusters :
    { for node, keys in cluster.nodes : "${name}/${node}" => merge(keys, { cluster = name }) }
  ]...)
}
