#!/bin/sh
set -e
apt-get install -y python3
cp server.py /usr/local/lib/
