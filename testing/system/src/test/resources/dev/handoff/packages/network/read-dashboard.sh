# shellcheck shell=sh
# Prints the data that the dashboard serves for the group 'agent' and its cluster.
handoff dashboard --port 0 --deployment deployment.json >dashboard.log 2>&1 &
dashboard=$!
trap 'kill "$dashboard"' EXIT
until url=$(grep -o 'http://127.0.0.1:[^ ]*/' dashboard.log); do
  kill -0 "$dashboard" || exit 1
  sleep 0.2
done
curl --fail --silent --show-error --noproxy '*' "${url}state" "${url}explain/agent"
