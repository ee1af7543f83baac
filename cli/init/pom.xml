<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.handoff</groupId>
    <artifactId>handoff</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>init</artifactId>
  <name>Handoff: init</name>
  <description>Plans an installation: handoff init and handoff enroll.</description>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>import</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>aws</artifactId>
      <exclusions>
        <exclusion>
          <!-- The function's logger. The console prints its own messages. -->
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>oci</artifactId>
      <exclusions>
        <exclusion>
          <!-- As above. -->
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
        </exclusion>
        <exclusion>
          <!-- Only the function needs it. -->
          <groupId>com.fnproject.fn</groupId>
          <artifactId>runtime</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The launcher builds without tests, and so has no test jars. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!handoff.launcher</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>test-support</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>controller</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
