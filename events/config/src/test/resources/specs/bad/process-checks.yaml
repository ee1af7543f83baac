# expect 16:60: process has neither 'pid-file' nor 'name'; one of them
# expect 17:71: 'pid-file' of process cannot be 'haproxy.pid'; an absolute path, for example /run/haproxy.pid
# expect 18:67: 'name' of process cannot be '/usr/sbin/haproxy'; the name of a program without its path, for example haproxy
# expect 19:99: 'at-least' of process with a pid-file, which names one process; 'name' alone, to count the processes of that name
# expect 20:76: unknown key 'atleast' in process; did you mean 'at-least'? (allowed: pid-file, name, at-least)
# expect 21:60: one monitor with tcp and process; one check each: write a list of monitors
# expect 22:60: process is a single value; expected a mapping of keys to values
# expect 23:90: 'start-delay' of monitor cannot be 2h; from 0s to 1h
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: systemd, unit: haproxy, monitor: {process: {}}}
      t: {type: systemd, unit: haproxy, monitor: {process: {pid-file: haproxy.pid}}}
      u: {type: systemd, unit: haproxy, monitor: {process: {name: /usr/sbin/haproxy}}}
      v: {type: systemd, unit: haproxy, monitor: {process: {pid-file: /run/haproxy.pid, at-least: 2}}}
      w: {type: systemd, unit: haproxy, monitor: {process: {name: haproxy, atleast: 2}}}
      x: {type: systemd, unit: haproxy, monitor: {process: {name: haproxy}, tcp: 80}}
      y: {type: systemd, unit: haproxy, monitor: {process: haproxy}}
      z: {type: systemd, unit: haproxy, monitor: {process: {name: haproxy}, start-delay: 2h}}
