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
  <artifactId>ui</artifactId>
  <name>Handoff: ui</name>
  <description>The user interface code that the lab and the other commands share: options, help, status, dashboard and reports.</description>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>controller</artifactId>
    </dependency>
    <dependency>
      <!-- Parses the command line. -->
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- handoff init records the version of the files that it copies. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- Publishes sample views, for the tests of the commands. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
          <groupId>dev.handoff</groupId>
          <artifactId>dispatch</artifactId>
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
