#!/bin/bash
# "nginx -t" is what deployments and certificate tools run before a reload; by its manual it tests
# the configuration file. It also binds the addresses in it. On the standby node of a pair the
# shared address is missing, so a correct file is refused. HAProxy's "-c" accepts the same address
# there.
# Hurt: everybody who deploys to both nodes; and clusters that start nginx before its address, as
# ocf:heartbeat:nginx then answers "not installed", after which Pacemaker does not try this node
# again before a person cleans up.
. "$(dirname "$0")/lib.sh"
packages nginx=1.22.1-9+deb12u9 haproxy=2.6.12-1+deb12u3 resource-agents=1:4.12.0-2

look() {
  interface eth0 10.0.0.2/24
  mkdir -p /var/lib/nginx /var/log/nginx
  cat >/etc/nginx/shared.conf <<'END'
user root;
pid /run/nginx.pid;
events {}
http { server { listen 10.0.0.5:80; } }
END
  cat >/etc/haproxy/shared.cfg <<'END'
defaults
  mode http
  timeout connect 5s
  timeout client 5s
  timeout server 5s
frontend shop
  bind 10.0.0.5:80
  http-request return status 200
END
  compare "nginx -t where the shared address 10.0.0.5 is not" accepted refused \
    "$(answer nginx -t -c /etc/nginx/shared.conf)"
  compare "haproxy -c there" accepted accepted "$(answer haproxy -c -f /etc/haproxy/shared.cfg)"
  compare "ocf:heartbeat:nginx start there" "1 (failed)" "5 (not installed)" \
    "$(agent nginx start configfile=/etc/nginx/shared.conf)"
  ip address add 10.0.0.5/24 dev eth0
  compare "nginx -t once the address is there" accepted accepted \
    "$(answer nginx -t -c /etc/nginx/shared.conf)"
}

answer() { if "$@" >/dev/null 2>&1; then echo accepted; else echo refused; fi; }

machine look
