#!/bin/bash
# A profile in ~/.oci/config inherits what it does not set from DEFAULT. The example on Oracle's page
# "SDK and CLI Configuration File" has such a profile: a user, a fingerprint and a key, but no tenancy.
# With that profile, Oracle's Terraform provider names the user and the fingerprint of DEFAULT in
# its requests, and signs them with the key of the chosen profile. No cloud can accept that, while
# the same profile works with the Java SDK.
# Remedy: repeat `tenancy` in the profile.
# The cloud is a server on loopback, the keys are made for this run. Needs openssl, and Terraform with
# the provider 8.3.0 as .ci/install-tools installs them.
. "$(dirname "$0")/lib.sh"
tools=${HANDOFF_TOOLS:-/opt/handoff-tools}
cd "$folder"
mkdir .oci
for user in ann admin; do openssl genrsa -out $user.pem 2048 2>/dev/null; done
cat >.oci/config <<END
[DEFAULT]
user=ann
fingerprint=aa:aa
key_file=$folder/ann.pem
tenancy=example
region=us-ashburn-1

[ADMIN_USER]
user=admin
fingerprint=bb:bb
key_file=$folder/admin.pem
END
cat >main.tf <<'END'
terraform {
  required_providers {
    oci = { source = "oracle/oci", version = "8.3.0" }
  }
}
provider "oci" {
  config_file_profile = "ADMIN_USER"
}
data "oci_objectstorage_namespace" "this" {}
END

# Runs a command beside a server, and prints whom the first request names and whose key has signed it.
cat >signer.py <<'END'
import base64, http.server, os, pathlib, re, subprocess, sys, threading

class Cloud(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        fields = dict(re.findall(r'(\w+)="([^"]*)"', self.headers["Authorization"]))
        self.headers["(request-target)"] = "get " + self.path
        signed = "\n".join(f"{name}: {self.headers[name]}" for name in fields["headers"].split())
        pathlib.Path("signature").write_bytes(base64.b64decode(fields["signature"]))
        for key in "ann.pem", "admin.pem":
            verify = ["openssl", "dgst", "-sha256", "-prverify", key, "-signature", "signature"]
            if subprocess.run(verify, input=signed.encode(), capture_output=True).returncode == 0:
                seen.append(f"{fields['keyId']}, signed with {key}")
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'"namespace"')

    def log_message(self, *_):
        pass

seen = []
server = http.server.HTTPServer(("127.0.0.1", 0), Cloud)
threading.Thread(target=server.serve_forever, daemon=True).start()
os.environ["CLIENT_HOST_OVERRIDES"] = f"oci_object_storage.ObjectStorageClient=http://127.0.0.1:{server.server_port}"
subprocess.run(sys.argv[1:], check=True, stdout=subprocess.DEVNULL)
print(seen[0])
END

export HOME=$folder TF_HOME_OVERRIDE=$folder TF_CLI_CONFIG_FILE=/dev/null CHECKPOINT_DISABLE=1
"$tools/bin/terraform" init -plugin-dir="$tools/providers" >/dev/null
signer() { unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' sh python3 signer.py "$tools/bin/terraform" plan; }

right="example/admin/bb:bb, signed with admin.pem"
compare "A profile that inherits its tenancy" "$right" "example/ann/aa:aa, signed with admin.pem" "$(signer)"
echo tenancy=example >>.oci/config
compare "The same profile with its own line for the tenancy" "$right" "$right" "$(signer)"
