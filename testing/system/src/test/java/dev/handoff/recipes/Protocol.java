package dev.handoff.recipes;

/**
 * A short request, as a line for the shell. It exits with 0 if the server at {@code $0} answers.
 */
enum Protocol {
  HTTP("exec curl --noproxy '*' --silent --fail --max-time 1 http://$0/"),

  /** An upload that takes half a second to send. */
  SLOW_UPLOAD(
      "{ echo a; sleep 0.5; echo b; } | curl --noproxy '*' --silent --fail --max-time 1.5"
          + " --header Expect: --upload-file - http://$0/upload"),

  /** dig discards an answer that comes from another address than it has asked. */
  DNS("dig +notcp +short +tries=1 +timeout=1 @$0 db.internal | grep -qxF 10.0.8.10"),
  /** Commits a record to the write-ahead log, which a replica refuses. */
  SQL_WRITE(
      "PGPASSWORD=password-of-the-bed exec timeout 1 /usr/lib/postgresql/*/bin/psql -Xq -h $0 -U postgres"
          + " -c \"select pg_logical_emit_message(true, 'test', 'a write')\""),
  REDIS_WRITE("REDISCLI_AUTH=password-of-the-bed exec timeout 1 redis-cli -e -h $0 incr writes"),
  SMTP(
      "echo Subject: test | curl --noproxy '*' --silent --max-time 1 --upload-file -"
          + " --mail-from a@example.com --mail-rcpt b@example.org smtp://$0/client.example.com");

  final String request;

  Protocol(String request) {
    this.request = request;
  }
}
