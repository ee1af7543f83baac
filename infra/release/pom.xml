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
  <artifactId>release</artifactId>
  <name>Handoff: release</name>
  <description>The packages of the handoff command, and all files of a release in target/release.</description>

  <properties>
    <!-- The address at which target/release will be published, for the Homebrew formula. -->
    <release.url/>
    <release.skip>true</release.skip>
    <!-- The JUnit tag of the tests that need the folder. -->
    <release.excluded>release</release.excluded>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>packages</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.eclipse.packager</groupId>
      <artifactId>packager-rpm</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Only sets the build order: the files of the command and of both functions are collected. -->
      <groupId>dev.handoff</groupId>
      <artifactId>console</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>packages</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Selects JDK 25 even if Maven runs on it, because only the toolchain starts programs. -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <!-- After compiling: Error Prone runs only in Maven's own JVM. -->
            <id>for-programs</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,26)</version>
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.1</version>
        <executions>
          <execution>
            <id>release-folder</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${release.skip}</skip>
              <executable>java</executable>
              <arguments>
                <argument>-Drelease.url=${release.url}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.handoff.release.ReleaseFolder</argument>
                <argument>${project.basedir}/../..</argument>
                <argument>${project.version}</argument>
                <argument>${project.build.outputTimestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The tests run after the artifacts are built. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludedGroups>${test.excluded},${release.excluded}</excludedGroups>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The launcher builds without tests, and so skips these downloads. -->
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
      </dependencies>
    </profile>
    <profile>
      <!-- Writes the folder, and fails if one of its files is missing. -->
      <id>release</id>
      <properties>
        <release.skip>false</release.skip>
        <release.excluded>none</release.excluded>
      </properties>
    </profile>
  </profiles>
</project>
