<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.handoff</groupId>
    <artifactId>handoff</artifactId>
    <version>0.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>config</artifactId>
  <name>Handoff: config</name>
  <description>Reads and validates YAML configuration such as cluster.yaml, and provides the JSON Schemas.</description>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.seancfoley</groupId>
      <artifactId>ipaddress</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Test dependencies are in a profile so that ./handoff and the install build do not download them. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!handoff.install</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>fixtures</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Generates hostile input from a seed. -->
          <groupId>dev.handoff</groupId>
          <artifactId>model</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
        </dependency>
        <dependency>
          <groupId>org.snakeyaml</groupId>
          <artifactId>snakeyaml-engine</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
