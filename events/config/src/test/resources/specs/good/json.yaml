{"cluster": "flow", "nodes": {"a": null, "b": {}}, "symmetric-cluster": true,
 "groups": {"g": {"resources": {"s": {"type": "process", "command": ["/srv/é…", 1.5], "port": 1}}}},
 "constraints": [], "probes": {}}
