<?xml version="1.0" encoding="UTF-8"?>
<!-- What tests log; the application's own settings are in application.properties. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level node=%X{node:--} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="io.lightraft" level="info"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
