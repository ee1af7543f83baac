# Resources for `handoff acceptance`: an installation and a dedicated network with two nodes, a client and one address of
# each kind. See docs/guides/acceptance.md.

module "handoff" {
  source = "../../oci"

  providers = {
    oci      = oci
    oci.home = oci.home
  }

  name           = var.run
  tenancy_id     = var.tenancy_id
  region         = var.region
  compartment_id = var.compartment_id
  subnet_ids     = [oci_core_subnet.this.id]
  image          = var.image
  emails         = var.emails
  iam_delay      = var.iam_delay
  moves          = ["private-ip", "public-ip", "route"]
}

module "node" {
  source = "../../oci-node"

  providers = {
    oci      = oci
    oci.home = oci.home
  }

  deployment = module.handoff.deployment
  tenancy_id = var.tenancy_id
  cluster    = local.cluster
  nodes      = local.nodes
  instances  = { for name, instance in oci_core_instance.node : name => instance.id }
  setup      = "${file("${path.module}/../nodes/service.sh")}\n${local.firewall}"
  link       = { compartment_id = var.compartment_id, vcn_id = oci_core_vcn.this.id }

  package = {
    url    = local.urls["beacon"]
    sha256 = filesha256(var.beacon)
  }
}

data "oci_identity_availability_domains" "this" {
  compartment_id = var.tenancy_id
}

data "oci_core_images" "linux" {
  compartment_id           = var.compartment_id
  operating_system         = "Oracle Linux"
  operating_system_version = "9"
  shape                    = var.shape
  sort_by                  = "TIMECREATED"
  sort_order               = "DESC"
}

locals {
  cluster = "acceptance"
  nodes   = ["node-a", "node-b"]
  tags    = { handoff-acceptance = var.run }
  domain  = sort(data.oci_identity_availability_domains.this.availability_domains[*].name)[0]

  # Clients reach the first through the route table. The others are addresses of the subnet; the last carries the public IP.
  routed     = "192.168.1.1"
  private_ip = "10.0.0.100"
  carrier    = "10.0.0.101"

  firewall = <<-EOT
    firewall-offline-cmd --add-service=http
    firewall-offline-cmd --add-port=7447/udp
    systemctl restart firewalld
  EOT

  # Installs the script that runs the orders, after the node setup. It must start again on the node that the run stops.
  orders = {
    for node in local.nodes : node => <<-EOT

      mkdir -p /usr/local/lib/handoff-acceptance
      cat >/usr/local/lib/handoff-acceptance/orders.sh <<'ORDERS'
      ${indent(6, file("${path.module}/../nodes/orders.sh"))}
      ORDERS
      cat >/etc/systemd/system/handoff-acceptance-orders.service <<'UNIT'
      [Service]
      ExecStart=/bin/sh /usr/local/lib/handoff-acceptance/orders.sh '${replace(local.urls[node], "%", "%%")}'
      Restart=always
      [Install]
      WantedBy=multi-user.target
      UNIT
      systemctl enable --now handoff-acceptance-orders
    EOT
  }
}

resource "oci_core_instance" "node" {
  # checkov:skip=CKV_OCI_4:Not every shape and image supports it. The volume is encrypted at rest.
  for_each = toset(local.nodes)

  compartment_id      = var.compartment_id
  availability_domain = local.domain
  display_name        = "${var.run}-${each.key}"
  shape               = var.shape
  freeform_tags       = merge(local.tags, { handoff = var.run })

  shape_config {
    ocpus         = 1
    memory_in_gbs = 4
  }

  instance_options {
    are_legacy_imds_endpoints_disabled = true
  }

  source_details {
    source_type = "image"
    source_id   = data.oci_core_images.linux.images[0].id
  }

  create_vnic_details {
    subnet_id        = oci_core_subnet.this.id
    nsg_ids          = [module.node.link_security_group]
    assign_public_ip = true
    # The node is the target of a route.
    skip_source_dest_check = true
  }

  metadata = {
    user_data = base64encode("${module.node.user_data[each.key]}${local.orders[each.key]}")
  }

  lifecycle {
    ignore_changes = [source_details]
  }
}

# Probes the addresses that are reachable only inside the network.
resource "oci_core_instance" "client" {
  # checkov:skip=CKV_OCI_4:Not every shape and image supports it. The volume is encrypted at rest.
  compartment_id      = var.compartment_id
  availability_domain = local.domain
  display_name        = "${var.run}-client"
  shape               = var.shape
  freeform_tags       = local.tags

  shape_config {
    ocpus         = 1
    memory_in_gbs = 4
  }

  instance_options {
    are_legacy_imds_endpoints_disabled = true
  }

  source_details {
    source_type = "image"
    source_id   = data.oci_core_images.linux.images[0].id
  }

  create_vnic_details {
    subnet_id        = oci_core_subnet.this.id
    assign_public_ip = true
  }

  metadata = {
    user_data = base64encode(join("\n", [
      templatefile("${path.module}/../nodes/client.sh.tftpl", {
        client = file("${path.module}/../nodes/client.py")
        urls   = ["http://${local.routed}/", "http://${local.private_ip}/"]
      }),
      "systemd-run --unit=handoff-acceptance-report --property=Restart=always sh -c \\",
      "  'while sleep 1; do curl --silent --max-time 5 --upload-file /run/handoff-acceptance/seen.json \"$1\"; done' \\",
      "  report '${local.urls["client"]}'",
    ]))
  }

  lifecycle {
    ignore_changes = [source_details]
  }
}

data "oci_core_vnic_attachments" "node" {
  for_each = oci_core_instance.node

  compartment_id = var.compartment_id
  instance_id    = each.value.id
}

locals {
  vnics = {
    for name, found in data.oci_core_vnic_attachments.node : name => one(found.vnic_attachments).vnic_id
  }
}

# The public IP belongs to the private one and moves with it. From the first start on the controller
# decides which node has both.
resource "oci_core_private_ip" "this" {
  vnic_id       = local.vnics["node-a"]
  ip_address    = local.carrier
  display_name  = var.run
  freeform_tags = local.tags

  lifecycle {
    ignore_changes = all
  }
}

resource "oci_core_public_ip" "this" {
  compartment_id = var.compartment_id
  lifetime       = "RESERVED"
  private_ip_id  = oci_core_private_ip.this.id
  display_name   = var.run
  freeform_tags  = local.tags

  lifecycle {
    ignore_changes = all
  }
}
