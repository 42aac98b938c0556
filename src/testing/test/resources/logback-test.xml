<?xml version="1.0" encoding="UTF-8"?>
<!-- What tests log; the application's own settings are in application.properties. -->
<configuration>
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level node=%X{node:--} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="io.lightraft" level="info"/>
  <!-- As in the server. -->
  <logger name="org.springframework.boot.SpringApplication" level="off"/>
  <logger name="org.springframework.boot.diagnostics" level="off"/>
  <logger name="org.springframework.context" level="error"/>
  <logger name="org.springframework.web" level="error"/>
  <logger name="org.springframework.boot.webmvc" level="error"/>
  <logger name="org.apache.catalina.core" level="off"/>
  <logger name="org.apache.catalina.util.LifecycleBase" level="off"/>
  <logger name="org.sqlite.SQLiteJDBCLoader" level="off"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
