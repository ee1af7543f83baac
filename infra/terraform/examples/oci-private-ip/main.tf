# Two web servers in two availability domains and one regional subnet, and a secondary private IP that one of them has.
# With `kind`, clients use a reserved public IP or a route instead.

module "handoff" {
  source = "../../oci"

  providers = {
    oci      = oci
    oci.home = oci.home
  }

  name           = var.name
  tenancy_id     = var.tenancy_id
  region         = var.region
  compartment_id = var.compartment_id
  subnet_ids     = [oci_core_subnet.this.id]
  image          = var.image
  emails         = var.emails
  iam_delay      = var.iam_delay
  moves          = [var.kind]
}

module "node" {
  source = "../../oci-node"

  providers = {
    oci      = oci
    oci.home = oci.home
  }

  deployment = module.handoff.deployment
  tenancy_id = var.tenancy_id
  cluster    = "vip-failover-test"
  nodes      = keys(local.nodes)
  instances  = { for name, instance in oci_core_instance.node : name => instance.id }
  package    = var.package
  link       = { compartment_id = var.compartment_id, vcn_id = oci_core_vcn.this.id }
  setup      = <<-EOT
    dnf install --assumeyes httpd
    # Without an index page httpd returns 403, which is unhealthy.
    echo "$(hostname) is up" >/var/www/html/index.html
    firewall-offline-cmd --add-service=http
    firewall-offline-cmd --add-port=7447/udp
    systemctl restart firewalld
  EOT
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
  domains = sort(data.oci_identity_availability_domains.this.availability_domains[*].name)

  # Each node and its own address. A region with a single domain has both in it.
  nodes = {
    node1 = { address = "10.0.0.11", domain = local.domains[0] }
    node2 = { address = "10.0.0.12", domain = local.domains[min(1, length(local.domains) - 1)] }
  }
}

resource "oci_core_instance" "node" {
  # checkov:skip=CKV_OCI_4:Not every shape and image supports it. The volume is encrypted at rest.
  for_each = local.nodes

  compartment_id      = var.compartment_id
  availability_domain = each.value.domain
  display_name        = "${var.name}-${each.key}"
  shape               = var.shape
  freeform_tags       = { handoff = var.name }

  shape_config {
    ocpus         = 1
    memory_in_gbs = 4
  }

  source_details {
    source_type = "image"
    source_id   = coalesce(var.machine_image, data.oci_core_images.linux.images[0].id)
  }

  create_vnic_details {
    subnet_id  = oci_core_subnet.this.id
    private_ip = each.value.address
    nsg_ids    = [module.node.link_security_group]

    # In a public subnet, a node reaches Oracle's services only by a public IP of its own.
    assign_public_ip       = true
    skip_source_dest_check = var.kind == "route"
  }

  metadata = merge(
    { user_data = base64encode(module.node.user_data[each.key]) },
    var.ssh_key == null ? {} : { ssh_authorized_keys = var.ssh_key },
  )

  instance_options {
    are_legacy_imds_endpoints_disabled = true
  }

  # A newer image or another package would replace both nodes in one apply. Renew them one by one:
  # `handoff standby`, `terraform apply -replace`, `handoff apply` for the new OCIDs, `handoff online`.
  lifecycle {
    ignore_changes = [source_details, metadata, create_vnic_details[0].assign_public_ip]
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

# The address that clients use. It starts on the first node, so it is reachable before the controller runs.
resource "oci_core_private_ip" "address" {
  count = var.kind == "route" ? 0 : 1

  vnic_id       = local.vnics[var.first]
  ip_address    = var.address
  display_name  = "${var.name}-address"
  freeform_tags = { handoff = var.name }

  # With fewer arguments ignored, a plan that changes only a tag would also send the place that the address had when the
  # plan was made, and so undo a failover.
  lifecycle {
    ignore_changes = all
  }
}

# It is assigned to the secondary private IP, and moves with it.
resource "oci_core_public_ip" "address" {
  count = var.kind == "public-ip" ? 1 : 0

  compartment_id = var.compartment_id
  lifetime       = "RESERVED"
  private_ip_id  = oci_core_private_ip.address[0].id
  display_name   = "${var.name}-address"
  freeform_tags  = { handoff = var.name }

  lifecycle {
    ignore_changes = all
  }
}
