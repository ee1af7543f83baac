# The manual. internals/documentation.md says how to build it.
site_name: Handoff
site_description: High availability for a floating IP on AWS and Oracle Cloud
repo_url: !ENV [MANUAL_REPOSITORY, null]
edit_uri: ""
site_dir: target/manual
strict: true
use_directory_urls: false

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks: [docs/theme/hooks.py]
extra_css: [theme/manual.css]
extra_javascript: [theme/manual.js]
exclude_docs: |
  /theme/hooks.py
  __pycache__/
  /images/record-session

theme:
  name: material
  font: false # The manual loads nothing from other hosts.
  icon: {logo: material/swap-horizontal-bold}
  features:
    - content.code.copy
    - content.tabs.link
    - navigation.footer
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: indigo
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: indigo

plugins:
  - search # It extracts the text and adds the search box. The engine is docs/theme/search.js.

markdown_extensions:
  - admonition
  - attr_list
  - pymdownx.highlight: {pygments_lang_class: true}
  - pymdownx.superfences
  - pymdownx.tabbed: {alternate_style: true}
  - pymdownx.tasklist: {custom_checkbox: true}
  - toc:
      permalink: true
      toc_depth: 3
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Home: README.md
  - Handbook:
      - How Handoff works: handbook/architecture.md
      - Try it and install it: handbook/install.md
      - Set up on AWS: handbook/init.md
      - Check your service: handbook/checks.md
      - When a group moves: handbook/moves.md
      - Operate a cluster: handbook/operate.md
      - Change the spec: handbook/change-spec.md
      - Get paged: handbook/notifications.md
      - Prevent split brain: handbook/split-brain.md
      - Guarantees: handbook/guarantees.md
      - Before production: handbook/production.md
  - I was paged: guides/paged.md
  - Common questions: questions.md
  - What do you run?:
      - All recipes: recipes/README.md
      - HAProxy: recipes/haproxy.md
      - HAProxy, active-active: recipes/haproxy-active-active.md
      - nginx: recipes/nginx.md
      - Unbound: recipes/unbound.md
      - PostgreSQL with Patroni: recipes/patroni.md
      - PostgreSQL on a shared disk: recipes/shared-disk.md
      - Redis with Sentinel: recipes/redis.md
      - Postfix relay: recipes/postfix.md
      - NAT gateway: recipes/nat.md
      - WireGuard: recipes/wireguard.md
      - strongSwan: recipes/strongswan.md
      - Fall back to a NAT gateway: guides/fallback-gateway.md
      - Docker Compose: guides/docker-compose.md
      - Your own check or script: guides/own-check.md
      - TLS certificates: guides/certificates.md
  - Other ways to set up:
      - Set up on Oracle Cloud: get-started/oci.md
      - Install with SAM: get-started/sam.md
      - Set up on AWS manually: get-started/aws.md
      - Auto Scaling groups: guides/auto-scaling.md
      - Ansible: guides/ansible.md
      - cloud-init: guides/cloud-init.md
      - From Pacemaker: guides/from-pacemaker.md
      - From keepalived: guides/from-keepalived.md
      - What the import converts: reference/import.md
      - macOS, no root, proxies: reference/other-systems.md
      - Acceptance test: guides/acceptance.md
  - Tasks:
      - Why did it not fail over?: guides/troubleshoot.md
      - Patch or reboot a node: guides/patch.md
      - Add an address: guides/add-address.md
      - Add a second cluster: guides/second-cluster.md
      - Replace a node: guides/replace-node.md
      - Apply from a pipeline: guides/pipeline.md
      - Upgrade: guides/upgrade.md
      - Prometheus: guides/prometheus.md
      - Run a hook: guides/hooks.md
      - Stop a cluster overnight: guides/overnight.md
      - When the store is down: explanation/store-outage.md
      - Take over manually: guides/manual-takeover.md
      - Uninstall: guides/uninstall.md
  - Reference:
      - Commands: reference/commands.md
      - cluster.yaml: reference/cluster-yaml.md
      - beacon.yaml: reference/beacon-yaml.md
      - Addresses: reference/addresses.md
      - Monitors and probes: reference/monitors.md
      - The beacon: reference/beacon.md
      - The peer link: explanation/peer-link.md
      - Defaults and options of init: reference/init-options.md
      - Status: reference/status.md
      - Doctor: reference/doctor.md
      - Reports: reference/report.md
      - Dashboard: reference/dashboard.md
      - Alerts and alarms: reference/alerts.md
      - Logs and metrics: reference/metrics.md
      - Ports and network access: reference/ports.md
      - Settings of Terraform and SAM: reference/settings.md
      - Permissions: reference/permissions.md
      - Cost and limits: reference/cost-and-limits.md
      - What is stable: reference/stability.md
