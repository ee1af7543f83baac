# expect 4:1: the spec has no 'cluster'; 'cluster' is required
# expect 4:1: the spec has no 'groups'; 'groups' is required
# expect 4:1: the spec has no 'nodes'; 'nodes' is required
heartbeat: {}
