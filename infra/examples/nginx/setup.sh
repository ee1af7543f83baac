#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y nginx
cp nginx.conf /etc/nginx/
systemctl reload nginx
