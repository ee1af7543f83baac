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
  <artifactId>infra-tests</artifactId>
  <name>Handoff: infra-tests</name>
  <description>Tests of what is installed: permissions, the SAM template, the Terraform modules.</description>

  <build>
    <resources>
      <resource>
        <directory>../policies</directory>
        <targetPath>policies</targetPath>
        <includes>
          <include>*.json</include>
          <include>oci/*.txt</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- Disables DynamoDB Local's telemetry. -->
            <DDB_LOCAL_TELEMETRY>0</DDB_LOCAL_TELEMETRY>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <!-- After packaging: the tests that deploy the function's zip. -->
            <id>deployed</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*IT.java</include>
              </includes>
              <systemPropertyVariables>
                <handoff.artifact>${project.basedir}/../../functions/aws/target/handoff-aws-lambda.zip</handoff.artifact>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- There is nothing here but tests. -->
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
          <!-- Records the requests that local servers get. -->
          <groupId>dev.handoff</groupId>
          <artifactId>events</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- The function under its real runtime client, its event source, and local servers. -->
          <groupId>dev.handoff</groupId>
          <artifactId>aws</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>aws</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.handoff</groupId>
          <artifactId>init</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>dev.handoff</groupId>
              <artifactId>oci</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- The real transport of a node's beacon, against the node's policy. -->
          <groupId>dev.handoff</groupId>
          <artifactId>node-beacon</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Runs these tests last, because they check the requests that other tests sent. -->
          <groupId>dev.handoff</groupId>
          <artifactId>tools</artifactId>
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
        <!-- The operations of Oracle's services are read from these five jars; nothing of them runs. -->
        <dependency>
          <groupId>com.oracle.oci.sdk</groupId>
          <artifactId>oci-java-sdk-core</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.oracle.oci.sdk</groupId>
          <artifactId>oci-java-sdk-functions</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.oracle.oci.sdk</groupId>
          <artifactId>oci-java-sdk-objectstorage-generated</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.oracle.oci.sdk</groupId>
          <artifactId>oci-java-sdk-ons</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.oracle.oci.sdk</groupId>
          <artifactId>oci-java-sdk-streaming</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- AWS's DynamoDB emulator. Its licence forbids shipping it. -->
          <groupId>com.amazonaws</groupId>
          <artifactId>DynamoDBLocal</artifactId>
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
          <artifactId>archunit-junit5</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Policies and stacks are JSON. -->
          <groupId>com.google.code.gson</groupId>
          <artifactId>gson</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Templates are YAML. -->
          <groupId>org.yaml</groupId>
          <artifactId>snakeyaml</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
