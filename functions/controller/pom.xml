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
  <artifactId>controller</artifactId>
  <name>Handoff: controller</name>
  <description>The cloud-independent failover logic, and the interfaces that each cloud implements for it.</description>

  <properties>
    <!-- Most other modules wait for this one, so its tests use both cores. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>model</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>config</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>placement</artifactId>
    </dependency>
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>io.soabase.record-builder</groupId>
              <artifactId>record-builder-processor</artifactId>
              <version>${record-builder.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <!-- The core uses only events, config and placement: no SDK, no framework. -->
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
                  <message>controller may use only events, config and placement: no SDK, no framework.</message>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                    <exclude>*:*:*:*:provided</exclude>
                  </excludes>
                  <includes>
                    <include>com.google.code.gson:gson</include>
                    <include>com.google.errorprone:error_prone_annotations</include>
                    <include>org.jspecify:jspecify</include>
                    <include>io.soabase.record-builder:record-builder-core:*:*:provided</include>
                    <include>org.yaml:snakeyaml</include>
                    <include>com.github.seancfoley:ipaddress</include>
                    <include>commons-io:commons-io</include>
                    <include>dev.handoff:model</include>
                    <include>dev.handoff:config</include>
                    <include>dev.handoff:placement</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Publishes the contract suites of the ports for the adapters' tests. -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- The record of a cluster names the controller's version. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
        <executions>
          <execution>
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
          <!-- Keeps clocks, randomness and I/O out of the core. -->
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit6</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
