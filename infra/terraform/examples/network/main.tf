# An example network. A real account already has one.

data "aws_availability_zones" "this" {
  state = "available"
}

data "aws_region" "this" {}

resource "aws_vpc" "this" {
  # checkov:skip=CKV2_AWS_11:Flow logs cost money, and this network is only an example.
  # checkov:skip=CKV2_AWS_12:No instance uses the default security group.
  cidr_block           = var.cidr
  enable_dns_hostnames = true
  tags                 = { Name = var.name }
}

resource "aws_internet_gateway" "this" {
  vpc_id = aws_vpc.this.id
  tags   = { Name = var.name }
}

resource "aws_subnet" "this" {
  # checkov:skip=CKV_AWS_130:The example has no NAT gateway, so its nodes need public IPs to install packages.
  count = var.subnets

  vpc_id                  = aws_vpc.this.id
  cidr_block              = cidrsubnet(var.cidr, 8, count.index)
  availability_zone       = data.aws_availability_zones.this.names[count.index]
  map_public_ip_on_launch = true
  tags                    = { Name = "${var.name}-${count.index}" }
}

# Define routes as separate resources. With inline blocks, Terraform would delete all other routes, including the one
# that the controller moves.
resource "aws_route_table" "this" {
  vpc_id = aws_vpc.this.id
  tags   = merge({ Name = var.name }, var.route_table_tags)
}

resource "aws_route" "internet" {
  route_table_id         = aws_route_table.this.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.this.id
}

resource "aws_route_table_association" "this" {
  count = var.subnets

  subnet_id      = aws_subnet.this[count.index].id
  route_table_id = aws_route_table.this.id
}

# Free endpoints. Beats must reach DynamoDB without the address that fails over. Nodes without a public address get
# Amazon Linux packages from S3.
resource "aws_vpc_endpoint" "this" {
  for_each = toset(["dynamodb", "s3"])

  vpc_id          = aws_vpc.this.id
  service_name    = "com.amazonaws.${data.aws_region.this.region}.${each.key}"
  route_table_ids = [aws_route_table.this.id]
  tags            = { Name = "${var.name}-${each.key}" }
}

resource "aws_security_group" "nodes" {
  # checkov:skip=CKV2_AWS_5:The caller of this module attaches the group.
  name        = "${var.name}-nodes"
  description = "Web clients."
  vpc_id      = aws_vpc.this.id
  tags        = { Name = "${var.name}-nodes" }
}

resource "aws_vpc_security_group_ingress_rule" "web" {
  # checkov:skip=CKV_AWS_260:The example is a public web server.
  security_group_id = aws_security_group.nodes.id
  description       = "Web clients"
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "tcp"
  from_port         = 80
  to_port           = 80
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id = aws_security_group.nodes.id
  description       = "Packages and the state store"
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "-1"
}
