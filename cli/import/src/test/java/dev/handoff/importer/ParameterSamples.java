package dev.handoff.importer;

import java.util.List;

/**
 * Ways to use the parameters of a keepalived.conf. Each sample builds the command of a tracked
 * script, which both the imported spec and the real keepalived's dump show.
 */
public final class ParameterSamples {
  private ParameterSamples() {}

  /**
   * One use of parameters.
   *
   * @param definitions the lines at the top of the file, separated by ';'
   * @param line the line that sets the script
   * @param command the resulting words, separated by blanks, as keepalived 2.2.7 dumps them
   */
  public record Sample(String definitions, String line, String command) {
    /** Returns a whole keepalived.conf for the host a. */
    public String conf() {
      return """
      %s
      global_defs {
        router_id a
        script_user root
      }
      vrrp_script x {
        %s
      }
      vrrp_instance web {
        interface eth0
        virtual_router_id 51
        virtual_ipaddress {
          10.0.0.50/24
        }
        track_script {
          x
        }
      }
      """
          .formatted(definitions.replace(';', '\n'), line);
    }

    /** Returns the words of the imported check, without the shell that the import may add. */
    public String importedCommand() {
      String spec = Samples.imported(conf()).spec();
      return spec.replaceFirst("(?s).*monitor: \\{command: \\[(.*?)], interval.*", "$1")
          .replaceAll("\"|,(?= )", "")
          .replaceFirst("^/bin/sh -c ", "");
    }
  }

  public static List<Sample> all() {
    return List.of(
        // comments
        passing("$A=one # why", "${A} two", "one two"),
        passing("$A=one! why", "$A two", "one two"),
        passing("$A=  one  ", "x${A}x", "xonex"),
        passing("$A=# nothing", "x${A}x", "xx"),
        new Sample("$A=\"/usr/bin/true a#b\" # why", "script $A# why", "/usr/bin/true a#b"),
        // redefinitions
        passing("$A=one;$A=two", "${A}", "two"),
        passing("$A=one;$B=${A};$A=two", "${B}", "two"),
        passing("$B=${A};$A=late", "${B}", "late"),
        passing("@a $A=mine;@b $A=other", "${A}", "mine"),
        passing("$_PWD=own", "${_PWD}", "own"),
        // nesting
        passing("$A=one;$B=${A}-two;$C=$B three", "${C}", "one-two three"),
        passing("$N=2;$A1=one;$A2=two", "${A${N}}", "two"),
        passing("$N=2;$A${N}=two", "${A2}", "two"),
        // what may follow a name without braces
        passing("$A=one;$AB=two", "$AB $A,x", "two one,x"),
        passing("$A=one", "$A/24", "$A/24"),
        passing("$A=one", "$A", "$A"),
        // what is no definition
        passing("$A=one;$A =two", "${A}", "one"),
        passing("$A=one;$M= \\;$A=two \\;$A=three", "${A}", "one"),
        passing("$A=one;$M= \\;$B=two \\;;$A=three", "${A}", "three"),
        passing("$A=one;$M= \\;$B=two \\;# why;$A=three", "${A}", "three"));
  }

  private static Sample passing(String definitions, String arguments, String expanded) {
    return new Sample(
        definitions, "script \"/usr/bin/true " + arguments + "\"", "/usr/bin/true " + expanded);
  }
}
