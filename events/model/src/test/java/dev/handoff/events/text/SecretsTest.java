package dev.handoff.events.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.text.Secrets.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PASSWORD  | mysqladmin --password=hunter2 ping        | mysqladmin --password=* ping
          PASSWORD  | mysqladmin --password='a b' ping          | mysqladmin --password=* ping
          PASSWORD  | PGPASSWORD=-x1 psql                       | PGPASSWORD=* psql
          PASSWORD  | OPTS="--db-passwd=hunter2"                | OPTS="--db-passwd=*"
          PASSWORD  | GET http://admin:hun@ter2@host/stats      | GET http://admin:*@host/stats
          PASSWORD  | redis://:hunter2@host                     | redis://:*@host
          SUSPECTED | http://host/health?password=hunter2       | http://host/health?password=*
          SUSPECTED | check --password hunter2 now              | check --password * now
          SUSPECTED | db_pwd=hunter2 apiKey=k1 user=me          | db_pwd=* apiKey=* user=me
          SUSPECTED | {"token": "a b", "user": "me"}            | {"token": *, "user": "me"}
          SUSPECTED | mysql -u root -phunter2 -e status         | mysql -u root -p* -e status
          SUSPECTED | redis-cli -a hunter2 ping                 | redis-cli -a * ping
          SUSPECTED | sshpass -p hunter2 ssh -p 22 host         | sshpass -p * ssh -p 22 host
          SUSPECTED | ldapwhoami -w hunter2                     | ldapwhoami -w *
          SUSPECTED | curl -fsu admin:hunter2 http://host/      | curl -fsu admin:* http://host/
          SUSPECTED | curl -H 'Authorization: Bearer t1' host   | curl -H 'Authorization: Bearer *' host
          PASSWORD  | postgres://app:hun/ter2@db/app            | postgres://app:*@db/app
          PASSWORD  | --password=/Hunter2+x=                    | --password=*
          SUSPECTED | login failed, Password: hunter2           | login failed, Password: *
          SUSPECTED | redis-server --requirepass hunter2        | redis-server --requirepass *
          SUSPECTED | X-Auth-Token: t1                          | X-Auth-Token: *
          SUSPECTED | key='cut off                              | key=* off
          """)
  void findsASecretInAText(Verdict verdict, String text, String masked) {
    assertEquals(verdict, Secrets.judgeText(text));
    assertEquals(masked, Secrets.replace(text, "*"));
    assertEquals(Verdict.NONE, Secrets.judgeText(Secrets.mask(text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysqladmin --defaults-file=/etc/check.cnf ping",
        "check --password=/etc/handoff/secrets/db --password-file ./db",
        "PGPASSWORD=\"$PW\" psql --password=$(cat /etc/pw)",
        "psql --no-password --host db",
        "postgres://app@db:5432/app?user=me@example.com",
        "http://[::1]:8080/health",
        "ALLOW_EMPTY_PASSWORD=yes password= x",
        "Access denied for user 'me' (using password: YES)",
        "unexpected token: brace",
        "cannot read /etc/passwd: denied",
        "http://localhost:8080?mail=me@example.com http://[::1]:8080/@me",
        "RANDOM_ROOT_PASSWORD=1 app --ask-password=never",
        "add test_passwd=VALUE to 'parameters'",
      })
  void leavesOtherTextAlone(String text) {
    assertEquals(text, Secrets.mask(text));
  }

  @ParameterizedTest
  @CsvSource({
    "test_passwd, hunter2, PASSWORD",
    "PGPASSWORD, $ecret, PASSWORD",
    "keyPassphrase, 1234, PASSWORD",
    "DATABASE_URL, postgres://app:hunter2@db/app, PASSWORD",
    "DATABASE_URL, postgres://db/app?password=hunter2, SUSPECTED",
    "db_pwd, hunter2, SUSPECTED",
    "REDISCLI_AUTH, hunter2, SUSPECTED",
    "password_hash, abc, SUSPECTED",
    "password, /etc/app/password, NONE",
    "password, '', NONE",
    "RANDOM_ROOT_PASSWORD, true, NONE",
    "auth_method, md5, NONE",
    "monkey, x, NONE",
  })
  void judgesASettingByItsNameAndItsValue(String name, String value, Verdict verdict) {
    assertEquals(verdict, Secrets.judgeSetting(name, value));
    assertEquals(verdict == Verdict.NONE, Secrets.maskSetting(name, value).equals(value));
  }

  @Test
  void masksEachLineOfAKnownSecretEvenWhereItOverlapsAForm() {
    List<String> known = List.of("two words", "{\n  line2\n}", "pass", "1");

    assertEquals(
        "exited with 1: token=(hidden), { (hidden) }, (hidden)word=(hidden)",
        Secrets.mask("exited with 1: token=two words, { line2 }, password=other", known));
  }

  @Test
  void findsTheSecretsThemselves() {
    assertEquals(List.of("a b"), Secrets.findInText("check --password='a b' now"));
    assertEquals(List.of("a b"), Secrets.findInSetting("db_pwd", "a b"));
    assertEquals(List.of("a1"), Secrets.findInSetting("URL", "db://app:a1@host"));
    assertEquals(List.of("a", "a b"), Secrets.findInCommand(List.of("redis-cli", "-a", "a b")));
  }

  @Test
  void masksTheWholeArgumentOfACommandThatNoShellReads() {
    List<String> command =
        List.of("redis-cli", "-a", "two words", "--password=$e cret", "--user=me", "ping");

    assertEquals(
        List.of("redis-cli", "-a", "(hidden)", "--password=(hidden)", "--user=me", "ping"),
        Secrets.maskCommand(command));
    assertEquals(
        List.of(Verdict.NONE, Verdict.NONE, Verdict.SUSPECTED, Verdict.PASSWORD),
        Secrets.judgeCommand(command).subList(0, 4));
  }

  @ParameterizedTest
  @CsvSource({
    "test_passwd, /etc/handoff/secrets/db, true",
    "PGPASSFILE, /etc/handoff/secrets/db, false",
    "key_path, /etc/handoff/secrets/db, false",
    "test_passwd, /etc/app/db, false",
    "SECRETS_DIR, /etc/handoff/secrets/, false",
  })
  void aPathInTheFolderRefersToItsContent(String name, String value, boolean refers) {
    assertEquals(refers, Secrets.refersToFile(name, value));
  }
}
