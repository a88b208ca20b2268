<!-- `mvn` copies the connector and its libraries to the folder plugins. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>plugins</artifactId>
  <version>1</version>
  <properties>
    <connector.version>3.7.0.Final</connector.version>
    <outputDirectory>plugins</outputDirectory>
    <includeScope>runtime</includeScope>
    <!-- The worker has these libraries, and a second copy of Jackson would conflict with its own. -->
    <excludeGroupIds>org.apache.kafka,com.fasterxml.jackson.core</excludeGroupIds>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.debezium</groupId>
      <artifactId>debezium-connector-postgres</artifactId>
      <version>${connector.version}</version>
    </dependency>
  </dependencies>
  <build>
    <defaultGoal>org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies</defaultGoal>
  </build>
</project>
