<!-- JaCoCo, and with it ASM. Nothing is built. Debian's JaCoCo cannot read the classes of Java 17. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>assize</groupId>
  <artifactId>rewriter-jars</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.report</artifactId>
      <version>0.8.12</version>
    </dependency>
  </dependencies>
</project>
