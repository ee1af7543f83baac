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
  <artifactId>dispatch</artifactId>
  <name>Handoff: dispatch</name>
  <description>Handles function invocations and calls the controller. Shared by AWS and Oracle Cloud.</description>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>controller</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Connects the core to the clouds, but depends on no cloud. -->
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>arrows</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>dispatch may use only the controller: no SDK, no framework.</message>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                  </excludes>
                  <includes>
                    <include>com.google.code.gson:gson</include>
                    <include>com.google.errorprone:error_prone_annotations</include>
                    <include>org.jspecify:jspecify</include>
                    <include>org.yaml:snakeyaml</include>
                    <include>com.github.seancfoley:ipaddress</include>
                    <include>commons-io:commons-io</include>
                    <include>dev.handoff:model</include>
                    <include>dev.handoff:config</include>
                    <include>dev.handoff:placement</include>
                    <include>dev.handoff:controller</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- Lets the function report its version to handoff doctor. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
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
          <!-- Contract tests for implementations of the controller's cloud interfaces. -->
          <groupId>dev.handoff</groupId>
          <artifactId>controller</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
