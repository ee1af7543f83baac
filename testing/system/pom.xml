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
  <artifactId>system</artifactId>
  <name>Handoff: system</name>
  <description>System tests, which need built packages, external tools, booted machines or real time.</description>

  <properties>
    <!-- Maven has no other module to build meanwhile, so the tests use both cores. -->
    <forkCount>2</forkCount>
  </properties>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>../../infra/policies</directory>
        <targetPath>policies</targetPath>
        <includes>
          <include>*.json</include>
          <include>oci/*.txt</include>
        </includes>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <!-- This module has no main code. -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/*Test.java</include>
            <include>**/*IT.java</include>
          </includes>
          <systemPropertyVariables>
            <handoff.artifact>${project.rootDirectory}/functions/aws/target/handoff-aws-lambda.zip</handoff.artifact>
            <handoff.image>${project.rootDirectory}/functions/oci/target/image</handoff.image>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <!-- Activated by a property, so that it also works without -Pfull, which recompiles and
           rechecks all code. -->
      <activation>
        <property>
          <name>test.level</name>
          <value>full</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <forkCount>${test.forks}</forkCount>
                  <!-- This order starts the long tests (booted machines, tutorials) first and the
                       short ones last. -->
                  <runOrder>reversealphabetical</runOrder>
                  <properties>
                    <configurationParameters>junit.jupiter.testmethod.order.default=</configurationParameters>
                  </properties>
                  <excludes>
                    <exclude>**/RecordedRequestsTest.java</exclude>
                    <exclude>**/UnusedGrantsTest.java</exclude>
                    <exclude>**/*$*</exclude>
                  </excludes>
                </configuration>
              </execution>
              <execution>
                <!-- These read the requests that all other tests have recorded. -->
                <id>recorded-requests</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>**/RecordedRequestsTest.java</include>
                    <include>**/UnusedGrantsTest.java</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Otherwise a test that is named with -Dtest would run in both executions. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>recorded-requests</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- All dependencies are for tests, so the build of ./handoff skips them. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!handoff.install</name>
        </property>
      </activation>
      <dependencies>
        <!-- Keep these dependencies first. The lab starts its processes with this class path, and a
             JVM searches the jars in order. Listing them later would add a second to each start. -->
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>node-beacon</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>model</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>config</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>lab</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>fixtures</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- The command line with all its commands, the beacon, both functions and the simulation. -->
          <groupId>dev.handoff</groupId>
          <artifactId>tools</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Listed again to get the Fn runtime, which the command line excludes. -->
          <groupId>dev.handoff</groupId>
          <artifactId>oci</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>release</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>node-beacon</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>controller</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>aws</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>ui</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>import</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>commands</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>simulation</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Reads the packages. -->
          <groupId>org.eclipse.packager</groupId>
          <artifactId>packager-rpm</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Test libraries log through SLF4J, which warns without a binding. -->
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-nop</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- AWS's DynamoDB emulator. Its licence forbids shipping it. -->
          <groupId>com.amazonaws</groupId>
          <artifactId>DynamoDBLocal</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- AWS's own matcher applies the stream's filter. -->
          <groupId>software.amazon.event.ruler</groupId>
          <artifactId>event-ruler</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Terraform's provider speaks CBOR to the fake of CloudWatch. -->
          <groupId>com.fasterxml.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-cbor</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- AWS's own runtime interface client starts the built artifact as Lambda would. -->
          <groupId>com.amazonaws</groupId>
          <artifactId>aws-lambda-java-runtime-interface-client</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Reads the queue that is subscribed to the topic. -->
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>sqs</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Checks the rules of the layout. -->
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit6</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Drives Chromium through the dashboard. -->
          <groupId>org.seleniumhq.selenium</groupId>
          <artifactId>selenium-chrome-driver</artifactId>
          <version>${selenium.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Provides the script of axe-core, the accessibility checker. Nothing else in the jar
               is used. -->
          <groupId>com.deque.html.axe-core</groupId>
          <artifactId>selenium</artifactId>
          <version>${axe-core.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- EC2 and SNS as LocalStack emulates them, where Docker runs. -->
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers-localstack</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers-junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
