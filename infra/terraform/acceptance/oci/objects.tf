# Holds the package, the machines' orders and the client's results. Each machine has its own URL for one object, valid
# for a day.
resource "oci_objectstorage_bucket" "this" {
  # checkov:skip=CKV_OCI_7:Nothing has to react to a write.
  # checkov:skip=CKV_OCI_8:Old versions of these objects are never used.
  # checkov:skip=CKV_OCI_9:Oracle encrypts the bucket with its own key.
  compartment_id = var.compartment_id
  namespace      = module.handoff.deployment.namespace
  name           = "${var.run}-files"
  freeform_tags  = local.tags
}

locals {
  objects = toset(concat(local.nodes, ["client"]))

  # The domain of the tenancy's realm, such as oraclecloud.com.
  realm = try(regex("\\.oci\\.([^/]+)$", module.handoff.deployment.controllerEndpoint)[0], "oraclecloud.com")

  urls = {
    for name, request in oci_objectstorage_preauthrequest.this :
    name => "https://objectstorage.${var.region}.${local.realm}${request.access_uri}"
  }
}

resource "oci_objectstorage_object" "beacon" {
  bucket    = oci_objectstorage_bucket.this.name
  namespace = oci_objectstorage_bucket.this.namespace
  object    = basename(var.beacon)
  source    = var.beacon
}

resource "oci_objectstorage_object" "message" {
  for_each = local.objects

  bucket    = oci_objectstorage_bucket.this.name
  namespace = oci_objectstorage_bucket.this.namespace
  object    = each.key
  content   = "nothing yet"

  lifecycle {
    ignore_changes = [content]
  }
}

resource "oci_objectstorage_preauthrequest" "this" {
  for_each = setunion(local.objects, ["beacon"])

  access_type  = each.key == "beacon" ? "ObjectRead" : "ObjectReadWrite"
  bucket       = oci_objectstorage_bucket.this.name
  namespace    = oci_objectstorage_bucket.this.namespace
  name         = each.key
  time_expires = timeadd(plantimestamp(), "24h")

  # Reference the resource, not its name, so objects are deleted after the machines. Otherwise the machines would
  # recreate them, and a non-empty bucket cannot be deleted.
  object_name = each.key == "beacon" ? oci_objectstorage_object.beacon.object : oci_objectstorage_object.message[each.key].object

  # Otherwise a second apply would make new URLs, and replace the machines that know the old ones.
  lifecycle {
    ignore_changes = [time_expires]
  }
}
