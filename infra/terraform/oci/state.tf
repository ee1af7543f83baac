# Records, applied specs, journals, orders and plans.
resource "oci_objectstorage_bucket" "this" {
  # checkov:skip=CKV_OCI_7:Nothing has to react to a write.
  # checkov:skip=CKV_OCI_8:Old versions of these objects are never used.
  # checkov:skip=CKV_OCI_9:Oracle encrypts the bucket with its own key.
  compartment_id = local.compartment
  namespace      = local.namespace
  name           = var.name
  access_type    = "NoPublicAccess"
  storage_tier   = "Standard"
  # No versioning: the controller compares ETags, and the journal has the history.
  versioning    = "Disabled"
  freeform_tags = local.tags
}

# Expires old journal entries. The timing does not matter.
resource "oci_objectstorage_object_lifecycle_policy" "this" {
  namespace = local.namespace
  bucket    = oci_objectstorage_bucket.this.name

  rules {
    name        = "journals"
    action      = "DELETE"
    target      = "objects"
    is_enabled  = true
    time_amount = var.journal_retention_days
    time_unit   = "DAYS"

    object_name_filter {
      inclusion_patterns = ["journal/*"]
    }
  }

  depends_on = [terraform_data.lifecycle_policy_known]
}

# Pool for beats. The oci-node module creates one stream per node in it.
resource "oci_streaming_stream_pool" "this" {
  compartment_id = local.compartment
  name           = var.name
  freeform_tags  = local.tags
}
