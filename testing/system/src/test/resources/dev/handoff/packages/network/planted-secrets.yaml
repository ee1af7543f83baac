# A spec as 0.1.0 accepted it. Each program prints its secrets, and fails, once /srv/fail exists.
# The test adds a service to 'talkers' and to 'refused' for each recognised form.
cluster: web
heartbeat: {interval: 1s, timeout: 15s}
fence: none
self-fencing: {do: ignore}
limits: {max-moves: 100, window: 1h}
defaults: {migration-threshold: 1}
nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}
probes:
  value: {type: command, command: [/srv/say, value], interval: 2s}
  error: {type: command, command: [/srv/echo, probe, --password=planted-spec-probe], interval: 2s}
groups:
  agent:
    resources:
      vip: {type: private-ip, address: 10.0.1.100, prefix: 24}
      db:
        type: ocf
        agent: test:talker
        parameters:
          login: /etc/handoff/secrets/db
          old_password: planted-spec-parameter
          url: "db://app:planted-spec-url@host/"
        monitor: {interval: 2s, timeout: 10s}
  process:
    resources:
      app:
        type: process
        command: [/srv/server]
        environment: {LOGIN: /etc/handoff/secrets/app, API_TOKEN: planted-spec-variable}
  hook:
    resources:
      script:
        type: command
        start: [/srv/hook, start, --password=planted-spec-hook]
        stop: [/srv/hook, stop, --password=planted-spec-hook]
        monitor: {command: [/srv/hook, monitor, --password=planted-spec-hook], interval: 2s}
        backup-check: [/srv/echo, backup, --password=planted-spec-backup]
  unit:
    resources:
      talker: {type: systemd, unit: talker, monitor: {interval: 2s}}
  url:
    resources:
      page:
        type: external
        runs: everywhere
        start-timeout: 2s
        monitor: {http: "http://me:planted-spec-login@127.0.0.1:1/page?token=planted-spec-query"}
