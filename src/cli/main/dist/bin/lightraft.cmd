@echo off
rem lightraft [INDEX] [OPTIONS]: starts a node of .\lightraft.toml, or all of them. JDK_JAVA_OPTIONS may hold options for Java.
setlocal DisableDelayedExpansion

set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java.exe"

rem Older versions of Java refuse the option of the check.
set "options=--enable-native-access=ALL-UNNAMED"
"%java%" -XX:-UseCompactObjectHeaders -version >nul 2>&1
if errorlevel 1 goto wrong_java

"%java%" %options% -cp "%~dp0..\lib\*" io.lightraft.Lightraft %*
exit /b %errorlevel%

:wrong_java
echo Lightraft needs Java 25 or newer, and "%java%" is older or does not start. Install it, or set JAVA_HOME to its directory. 1>&2
exit /b 1
