#!/bin/bash
# A program asks the Java library IPAddress whether an address stays on its link. The documentation
# of isLinkLocal() says "whether the address is link local, whether unicast or multicast". For IPv6
# that holds. Of IPv4's link-local multicast block, 224.0.0.0/24 (RFC 5771), it knows only
# 224.0.0.252. So VRRP's group is link-local as ff02::12, and is not as 224.0.0.18; nor are those of
# mDNS and of all hosts. The JDK's isMCLinkLocal() is true for all of them.
# Remedy: also test whether 224.0.0.0/24 contains the address.
# Needs a JDK (17 or later) and Maven.
. "$(dirname "$0")/lib.sh"

echo 'Maven artifact com.github.seancfoley:ipaddress:5.6.2'
(cd "$folder" && mvn --quiet --batch-mode -Dmaven.repo.local="$folder/repository" \
  org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
  -Dartifact=com.github.seancfoley:ipaddress:5.6.2 -DoutputDirectory="$folder/lib" >/dev/null)
cat >"$folder/LinkLocal.java" <<'END'
import inet.ipaddr.IPAddressString;
import java.net.InetAddress;

class LinkLocal {
  public static void main(String[] addresses) throws Exception {
    for (String address : addresses) {
      boolean library = new IPAddressString(address).toAddress().isLinkLocal();
      boolean jdk = InetAddress.getByName(address).isMCLinkLocal();
      System.out.println(address + " IPAddress " + library + ", JDK " + jdk);
    }
  }
}
END
java -cp "$folder/lib/*" "$folder/LinkLocal.java" \
  ff02::12 224.0.0.252 224.0.0.18 224.0.0.251 224.0.0.1 >"$folder/answers"
answer() { sed -n "s/^$1 //p" "$folder/answers"; }

both='IPAddress true, JDK true'
only_jdk='IPAddress false, JDK true'
compare 'Is ff02::12 (VRRP) link-local?' "$both" "$both" "$(answer ff02::12)"
compare 'Is 224.0.0.252 (LLMNR) link-local?' "$both" "$both" "$(answer 224.0.0.252)"
compare 'Is 224.0.0.18 (VRRP) link-local?' "$both" "$only_jdk" "$(answer 224.0.0.18)"
compare 'Is 224.0.0.251 (mDNS) link-local?' "$both" "$only_jdk" "$(answer 224.0.0.251)"
compare 'Is 224.0.0.1 (all hosts) link-local?' "$both" "$only_jdk" "$(answer 224.0.0.1)"
