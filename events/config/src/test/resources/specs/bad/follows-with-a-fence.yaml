# expect 9:14: group 'writer' follows a check, but this spec could power off or reboot a healthy primary; no 'fence', and no self-fencing with 'do: reboot'; the program that elects the primary must guard against a second one
cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
fence: stop
groups:
  writer:
    follows: {http: "http://127.0.0.1:8008/primary"}
    resources:
      address: {type: private-ip, address: 10.0.0.50, prefix: 24}
