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
  <artifactId>oci</artifactId>
  <name>Handoff: oci</name>
  <description>The OCI function that runs the controller, with adapters for Object Storage, Streaming, VCN, Compute and Notifications.</description>

  <properties>
    <artifact.name>handoff-oci-function</artifact.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.handoff</groupId>
      <artifactId>dispatch</artifactId>
    </dependency>
    <dependency>
      <!-- The runtime of Fn, the platform behind OCI Functions. It calls the entry point. -->
      <groupId>com.fnproject.fn</groupId>
      <artifactId>runtime</artifactId>
    </dependency>
    <dependency>
      <!-- Wires the entry point at compile time. -->
      <groupId>io.micronaut</groupId>
      <artifactId>micronaut-context</artifactId>
    </dependency>
    <dependency>
      <!-- Sends SDK and Micronaut warnings to the function's log. Optional, because the command line
           has its own logger. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Signs calls, and finds the function's and the instance's own credentials. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-common</artifactId>
    </dependency>
    <dependency>
      <!-- The SDK's HTTP transport. Its only alternative uses an older Jersey. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-common-httpclient-jersey3</artifactId>
    </dependency>
    <dependency>
      <!-- Stores records, the journal, orders and plans. The "generated" artifact omits multipart
           upload helpers and client-side encryption, which Handoff does not need. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-objectstorage-generated</artifactId>
    </dependency>
    <dependency>
      <!-- Reads the nodes' heartbeats. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-streaming</artifactId>
    </dependency>
    <dependency>
      <!-- Addresses and fencing: all of networking and compute in one jar of 8 MB. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-core</artifactId>
    </dependency>
    <dependency>
      <!-- Posts the metrics that alarms watch. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-monitoring</artifactId>
    </dependency>
    <dependency>
      <!-- Sends alerts. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-ons</artifactId>
    </dependency>
    <dependency>
      <!-- Lets the command line invoke the function. -->
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-functions</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Enforces module layering, and bans the libraries of other clouds. -->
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
                  <message>oci may not know the commands, the beacon or AWS.</message>
                  <excludes>
                    <exclude>dev.handoff:commands</exclude>
                    <exclude>dev.handoff:node-beacon</exclude>
                    <exclude>dev.handoff:aws</exclude>
                    <exclude>software.amazon.awssdk:*:*:*:compile</exclude>
                    <exclude>software.amazon.awssdk:*:*:*:runtime</exclude>
                    <exclude>com.amazonaws:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <!-- Generates the dependency injection code, which avoids reflection at run time. -->
                  <groupId>io.micronaut</groupId>
                  <artifactId>micronaut-inject-java</artifactId>
                  <version>${micronaut.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Deletes old jars. The assembly plugin only adds files, so they would end up in the
             image. -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/image</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The jars of the function's image, see infra/oci-image/Dockerfile. -->
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>image</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>src/main/assembly/image.xml</descriptor>
              </descriptors>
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
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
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
