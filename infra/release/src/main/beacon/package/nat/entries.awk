# Turns the output of 'conntrack -D -o save' into input for 'conntrack --load-file' that translates
# to this node. The first file has the peer's entries, and the second this node's own.
# It writes files whose names give the order of urgency, and prints the number of the peer's lines.
#
#   own        this node's address          folder     where the files go
#   room       the size of the table        tcp_idle, udp_idle   the kernel's timeouts, in seconds

function emit(kind, line,    file) {
  file = sprintf("%s/%s.%04d", folder, kind, int(count[kind] / 2000))
  count[kind]++
  if (file != current[kind]) {
    if (current[kind] != "") close(current[kind])
    current[kind] = file
  }
  print line >file
  written++
}

# The next packet creates an entry of any other protocol again.
$1 != "-D" || !/ -p (tcp|udp) / { next }

{
  split("", value)
  for (i = 2; i < NF; i += 2) value[$i] = $(i + 1)
  protocol = value["-p"]; timeout = value["-t"] + 0; state = value["--state"]
  # The kernel refuses the other flags, such as EXPECTED of an FTP transfer.
  status = value["-u"] ~ /ASSURED/ ? "SEEN_REPLY,ASSURED" : value["-u"] ~ /SEEN_REPLY/ ? "SEEN_REPLY" : "UNSET"

  if (state == "TIME_WAIT" || state == "CLOSE") next
  # Nothing has answered the first kind. The second has expired, and conntrackd gave it a new minute.
  if (protocol == "udp" && (status == "UNSET" || (status == "SEEN_REPLY" && timeout > udp_idle + 0))) next

  client = "-p " protocol " -s " value["-s"] " -d " value["-d"] " --sport " value["--sport"] " --dport " value["--dport"]
  server = (("-g" in value) ? value["-g"] : value["-r"]) ":" value["--reply-port-src"]
  port = value["--reply-port-dst"]
  # The peer has taken this connection over since, or has given its port to another one.
  if (client in taken || (protocol, server, port) in taken) next
  taken[client]; taken[protocol, server, port]

  mine = FILENAME == ARGV[2]
  # conntrackd counts the timeout from the last change of state, not from the last packet.
  if (!mine && state == "ESTABLISHED") timeout = tcp_idle
  # With --reply-port-dst instead, a connection whose destination is translated too loses its ports.
  line = "-A -t " timeout " -u " status " " client " -n " own ":" port
  if (server != value["-d"] ":" value["--dport"]) line = line " -g " server
  if (state != "") line = line " --state " state

  if (!mine) emit(status ~ /ASSURED/ ? "1-open" : "2-other", line)
  else if (written < room * 0.8) emit("3-mine", line)
}

END { print count["1-open"] + count["2-other"] }
