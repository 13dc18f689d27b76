@echo off
rem Runs a command of Mini Kafka on Windows, from the unpacked archive. "mini-kafka --help" lists the commands.
setlocal EnableExtensions DisableDelayedExpansion

set "lib=%~dp0lib"
if not exist "%lib%\mini-kafka-cli.jar" goto no_jars

set "java="
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
if not defined JAVA_HOME for %%j in (java.exe) do set "java=%%~$PATH:j"
if exist "%~dp0runtime\bin\java.exe" set "java=%~dp0runtime\bin\java.exe"
if not defined java goto no_java
if not exist "%java%" goto no_java

rem Java refuses to start with two collectors, so that of the user turns ours off. The options may contain quotes.
setlocal EnableDelayedExpansion
set "given=!JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !MINI_KAFKA_OPTS! !_JAVA_OPTIONS!"
set "collector="
for %%c in (G1 Parallel Z Shenandoah Epsilon) do if not "!given:+Use%%cGC=!"=="!given!" set "collector=-XX:-UseSerialGC"
endlocal & set "collector=%collector%"

set "small=-XX:+UseSerialGC -XX:-UsePerfData"
set "quick=-XX:TieredStopAtLevel=1"
rem The arguments are passed on as one text: "shift" would split them at each = , and ;
set arguments=%*

if [%1]==[broker] goto broker
if "%~1"=="dump-log" goto dump_log
if "%~1"=="demo" goto demo
if "%~1"=="perf" set "quick="
for %%c in (produce consume) do if "%~1"=="%%c" set "quick=-XX:CompileThresholdScaling=3 -XX:InlineSmallCode=500"
"%java%" %small% %quick% %collector% %MINI_KAFKA_OPTS% -jar "%lib%\mini-kafka-cli.jar" %*
exit /b %errorlevel%

:broker
if not "%MINI_KAFKA_JIT%"=="quick" set "quick="
"%java%" "@%~dp0config\broker-jvm.options" %quick% %collector% %MINI_KAFKA_OPTS% -jar "%lib%\mini-kafka-broker.jar" %arguments:*broker=%
exit /b %errorlevel%

:dump_log
"%java%" %small% %collector% %MINI_KAFKA_OPTS% -jar "%lib%\mini-kafka-broker.jar" %*
exit /b %errorlevel%

:demo
"%java%" %small% %quick% %collector% %MINI_KAFKA_OPTS% -jar "%lib%\mini-kafka-cli.jar" %* --broker-class-path "%lib%\mini-kafka-broker.jar"
exit /b %errorlevel%

:no_jars
echo mini-kafka: there is no lib\mini-kafka-cli.jar beside this script; run the one of the unpacked archive 1>&2
exit /b 1

:no_java
echo mini-kafka: Java 17 or newer is needed; set JAVA_HOME to its folder, or unset it and put java.exe on the PATH 1>&2
exit /b 1
