<?xml version="1.0" encoding="UTF-8"?>
<!-- Unit tests log only what went wrong, and no file. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Its tests make peers fail on purpose. -->
  <logger name="sensornet.cli" level="OFF"/>
  <logger name="sensornet.failure" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
