# shellcheck shell=sh
# Not every stock image has the AWS CLI, and curl before 7.86 cannot sign for S3. So this signs the request itself, as
# AWS's page "Authenticating Requests: Using the Authorization Header" describes.

metadata() {
  curl --fail --silent --show-error --noproxy '*' --max-time 5 "$@"
}

credential() {
  echo "$credentials" | tr ',' '\n' | sed -n "s/.*\"$1\" *: *\"\([^\"]*\)\".*/\1/p"
}

# Every user of a machine can read the arguments of its processes, and openssl takes a key only as an argument. So the
# HMAC of RFC 2104 is put together from sha256sum and printf, which is part of the shell.

# Prints a key as a block of 64 bytes, each combined with a pad. Arguments: the key in hexadecimal, and the pad.
padded() {
  for byte in $(printf '%-128s' "$1" | tr ' ' 0 | sed 's/../& /g'); do
    printf %b "\\0$(printf %o $((0x$byte ^ $2)))"
  done
}

# Arguments: a key of at most 64 bytes in hexadecimal, and the message.
hmac() {
  inner=$({ padded "$1" 0x36 && printf %s "$2"; } | sha256sum | cut -c 1-64)
  { padded "$1" 0x5c && padded "$inner" 0 | head -c 32; } | sha256sum | cut -c 1-64
}

get() {
  curl --silent --show-error --connect-timeout 5 --speed-time 30 --write-out '%{http_code}' --output "$file" "$@"
}

# Arguments: the endpoint, the region, and /BUCKET/KEY with an optional ?versionId=ID.
get_from_s3() {
  service=${AWS_EC2_METADATA_SERVICE_ENDPOINT:-http://169.254.169.254}/latest
  roles=$service/meta-data/iam/security-credentials/
  # shellcheck disable=SC2015 # Any of the three may fail.
  session=$(metadata --request PUT --header 'X-aws-ec2-metadata-token-ttl-seconds: 60' "$service/api/token") &&
    role=$(echo "X-aws-ec2-metadata-token: $session" | metadata --header @- "$roles") &&
    credentials=$(echo "X-aws-ec2-metadata-token: $session" | metadata --header @- "$roles$role") ||
    { echo "this instance has no IAM role" >&2 && return 1; }

  path=$(echo "${3%%\?*}" | sed 's/%/%25/g; s/+/%2B/g')
  query=$(echo "$3" | sed -n 's/.*?//p')
  time=$(date -u +%Y%m%dT%H%M%SZ)
  scope=${time%T*}/$2/s3/aws4_request
  token=$(credential Token)
  signed='host;x-amz-content-sha256;x-amz-date;x-amz-security-token'
  request=$(printf 'GET\n%s\n%s\nhost:%s\nx-amz-content-sha256:%s\nx-amz-date:%s\nx-amz-security-token:%s\n\n%s\n%s' \
    "$path" "$query" "${1#*://}" UNSIGNED-PAYLOAD "$time" "$token" "$signed" UNSIGNED-PAYLOAD | sha256sum)
  key=$(printf AWS4%s "$(credential SecretAccessKey)" | od -An -v -tx1 | tr -d ' \n')
  for part in "${time%T*}" "$2" s3 aws4_request; do key=$(hmac "$key" "$part"); done
  signature=$(hmac "$key" "$(printf 'AWS4-HMAC-SHA256\n%s\n%s\n%s' "$time" "$scope" "${request%% *}")")

  printf '%s\n' 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "x-amz-date: $time" "x-amz-security-token: $token" \
    "Authorization: AWS4-HMAC-SHA256 Credential=$(credential AccessKeyId)/$scope, SignedHeaders=$signed, Signature=$signature" |
    get --header @- "$1$path${query:+?$query}"
}

# Downloads a package and checks it, or ends the script. Arguments: its https:// or s3:// URL, its SHA-256, the file to
# write, the endpoint of S3, and the region.
fetch_package() {
  file=$3
  # The network and the role's credentials may take a few seconds to come up.
  for attempt in $(seq 20); do
    answer=$(case $1 in
      s3://*) get_from_s3 "$4" "$5" "${1#s3:/}" ;;
      *) printf 'url = "%s"\n' "$1" | get --location --config - ;;
    esac 2>&1) || :
    case $answer in
      200) break ;;
      [1-5][0-9][0-9]) why="status $answer$(sed -n 's/.*<Code>\(.*\)<\/Code>.*/ \1/p' "$file")" ;;
      *) why=$(echo "$answer" | grep -v '^[0-9]*$' | tail -n 1) ;;
    esac
    if [ "$attempt" = 20 ]; then
      echo "handoff: cannot download $1 ($why), so no beacon is installed." \
        "Check this instance's route to that address, and for S3 also its IAM role." >&2
      exit 1
    fi
    sleep 3
  done
  found=$(sha256sum <"$file" | cut -d ' ' -f 1)
  if [ "$found" != "$2" ]; then
    echo "handoff: $1 has the SHA-256 $found and not $2, so no beacon is installed. Find out who changed it." >&2
    exit 1
  fi
}
