<?xml version="1.0" encoding="UTF-8"?>
<!-- Prints only warnings and errors. Without a configuration, Logback prints everything from DEBUG up. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
