# Brings the beacon's package to a node at its first boot.

locals {
  machines = { amd64 = "x86_64", arm64 = "aarch64", all = "any", noarch = "any" }

  # A kind is what `uname -m` prints, or "any", and the format: x86_64.deb.
  endings = { for path in var.package_files : path => regex("(x86_64|[a-z0-9]+)\\.(deb|rpm)$", path) }
  files   = { for path, end in local.endings : "${lookup(local.machines, end[0], end[0])}.${end[1]}" => path }

  packages = var.package != null ? { "any.${substr(var.package.url, -3, 3)}" = var.package } : {
    for kind, object in aws_s3_object.package : kind => {
      url    = trimsuffix("s3://${object.bucket}/${object.key}?versionId=${urlencode(object.version_id)}", "?versionId=")
      sha256 = object.source_hash
    }
  }

  download = var.package == null && length(local.files) == 0 ? "" : templatefile("${path.module}/download.sh.tftpl", {
    functions = file("${path.module}/fetch-package.sh")
    packages  = local.packages
    region    = var.deployment.region
    suffix    = data.aws_partition.this.dns_suffix

    # The shell takes the first match, so the package for any machine comes last.
    kinds = flatten([
      for last in [false, true] : [for kind in keys(local.packages) : kind if startswith(kind, "any.") == last]
    ])
  })

  in_bucket = var.package == null ? length(local.files) > 0 : startswith(var.package.url, "s3://")

  package_policy = !local.in_bucket ? null : jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid    = "FetchBeacon"
      Effect = "Allow"
      Action = ["s3:GetObject", "s3:GetObjectVersion"]
      Resource = format(
        "arn:%s:s3:::%s", data.aws_partition.this.partition,
        var.package == null ? "${aws_s3_bucket.packages[0].bucket}/*" : trimprefix(var.package.url, "s3://")
      )
    }]
  })
}

# A new bucket is private and encrypted.
resource "aws_s3_bucket" "packages" {
  # checkov:skip=CKV2_AWS_6:S3 blocks public access to a new bucket by default.
  # checkov:skip=CKV2_AWS_61:A package must stay for as long as any user data names it.
  # checkov:skip=CKV2_AWS_62:Nothing has to react to an upload.
  # checkov:skip=CKV_AWS_144:Terraform can upload the packages again.
  # checkov:skip=CKV_AWS_145:The packages are no secret, and S3 encrypts them with its own key.
  # checkov:skip=CKV_AWS_18:The bucket holds only packages, which are no secret.
  # checkov:skip=CKV_AWS_21:The next resource turns versioning on.
  count = length(local.files) == 0 ? 0 : 1

  bucket_prefix = "${lower(substr(var.deployment.tables, 0, 29))}-beacon-"
  force_destroy = true
  tags          = { handoff = var.deployment.tables }
}

# User data names one version of a package. After an upgrade, a launch template that still has the old user data must go
# on working, or the pool could not replace a member.
resource "aws_s3_bucket_versioning" "packages" {
  count = length(aws_s3_bucket.packages)

  bucket = aws_s3_bucket.packages[0].bucket

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_object" "package" {
  for_each = local.files

  bucket      = aws_s3_bucket_versioning.packages[0].bucket
  key         = "handoff-beacon.${each.key}"
  source      = each.value
  source_hash = filesha256(each.value)
}
