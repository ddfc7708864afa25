<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs warnings and errors of Apache's programs in the interop tests to stdout. -->
<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5p %c{1} - %m%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
