# What a user has before Handoff. The test adds the lines that init prints below the comments that name them.

provider "aws" {
  # provider "aws"
}

resource "aws_vpc" "this" {
  cidr_block = "10.251.0.0/16"
}

resource "aws_subnet" "this" {
  vpc_id     = aws_vpc.this.id
  cidr_block = "10.251.0.0/24"
}

resource "aws_security_group" "web" {
  vpc_id = aws_vpc.this.id
}

resource "aws_iam_role" "proxy" {
  name               = "proxy"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [] })
}

resource "aws_iam_instance_profile" "proxy" {
  name = "proxy"
  role = aws_iam_role.proxy.name
}

# Only lb2 has a role.
resource "aws_instance" "lb" {
  for_each = toset(["1", "2", "3"])

  ami                         = "ami-12c6146b"
  instance_type               = "t3.micro"
  subnet_id                   = aws_subnet.this.id
  private_ip                  = "10.251.0.1${each.key}"
  vpc_security_group_ids      = [aws_security_group.web.id]
  iam_instance_profile        = each.key == "2" ? aws_iam_instance_profile.proxy.name : null
  associate_public_ip_address = false
  tags                        = { Name = "lb${each.key}" }

  # aws_instance of every node
}

resource "aws_eip" "web" {
  domain            = "vpc"
  network_interface = aws_instance.lb["2"].primary_network_interface_id

  # aws_eip
}
