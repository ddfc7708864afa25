@echo off
rem Starts the name server on Windows: mqnamesrv [-c FILE] [-n ADDR] [-p] [-h] [-V]
rem Runs a command, such as: mqnamesrv status. Each command has a --help option.
rem Environment: JAVA_HOME, JAVA_OPT (before the default options), JAVA_OPT_EXT (after them), HEAP_OPTS, JAVA_HEAP_SIZE,
rem CLASSPATH (appended), NAMESRV_LOG_DIR, NAMESRV_LOG_FORMAT. The JVM options are the same as in runserver.sh.
rem The script has no blocks in parentheses, because a parenthesis in a path would end them.
setlocal

for %%d in ("%~dp0..") do set "install_dir=%%~fd"
if not defined ROCKETMQ_HOME set "ROCKETMQ_HOME=%install_dir%"

set "lib=%install_dir%\lib"
if not exist "%lib%" set "lib=%install_dir%\namesrv-server\target\namesrv\lib"
if not exist "%lib%" if exist "%install_dir%\pom.xml" echo mqnamesrv: the project is not built yet; in "%install_dir%", run: mvn package -DskipTests>&2
if not exist "%lib%" if not exist "%install_dir%\pom.xml" echo mqnamesrv: no jars in "%install_dir%\lib"; the distribution is incomplete>&2
if not exist "%lib%" exit /b 1

set "class_path=%lib%\*"
if defined CLASSPATH set "class_path=%class_path%;%CLASSPATH%"

set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"

rem With -fullversion, java starts no JVM.
set "java_version=25"
for /f "tokens=2-4" %%a in ('call "%java%" -fullversion 2^>^&1') do if "%%a %%b"=="full version" set "java_version=%%~c"
for /f "delims=.+-" %%v in ("%java_version%") do set "java_major=%%v"
if %java_major% LSS 25 echo mqnamesrv: Java 25 or later is needed, but "%java%" is %java_version%. Set JAVA_HOME for namesrv alone. Do not change the Java of 4.x brokers on this machine: they do not start on Java 25.>&2
if %java_major% LSS 25 exit /b 1

rem A first argument that is not an option is a command. mqshutdown.cmd tells it from the server by its main class.
set "class=io.namesrv.server.NamesrvStartup"
set "one_shot="
set "first=%~1-"
if not "%first:~0,1%"=="-" if not "%first%"=="start-" set "one_shot=yes"
if defined one_shot if not "%first%"=="help-" if not "%first%"=="version-" set "class=io.namesrv.server.cli.NamesrvCli"
:next_argument
if "%~1"=="" goto heap
for %%o in (-h -help --help -p -printConfigItem --printConfigItem -V -version --version) do if "%~1"=="%%o" set "one_shot=yes"
shift /1
goto next_argument

rem There is no default if the JVM options set a heap size.
:heap
if not defined HEAP_OPTS if defined JAVA_HEAP_SIZE set "HEAP_OPTS=-Xms%JAVA_HEAP_SIZE% -Xmx%JAVA_HEAP_SIZE%"
rem Options can contain a pipe character, as in http.nonProxyHosts. Without their own quotes, they stay inside those of set.
set "options=x"
if defined JAVA_OPT set "options=%options% %JAVA_OPT:"=%"
if defined HEAP_OPTS set "options=%options% %HEAP_OPTS:"=%"
if defined JAVA_OPT_EXT set "options=%options% %JAVA_OPT_EXT:"=%"
if defined JDK_JAVA_OPTIONS set "options=%options% %JDK_JAVA_OPTIONS:"=%"
if defined JAVA_TOOL_OPTIONS set "options=%options% %JAVA_TOOL_OPTIONS:"=%"
if defined _JAVA_OPTIONS set "options=%options% %_JAVA_OPTIONS:"=%"
set "others=%options:-Xms=%"
set "others=%others:-Xmx=%"
set "others=%others:HeapSize=%"
set "others=%others:RAMPercentage=%"
if not defined HEAP_OPTS if "%others%"=="%options%" set "HEAP_OPTS=-Xms128m -Xmx1g -XX:GCTimeRatio=2"

rem The default collector is G1. On a small machine the JVM would choose the serial one, which fails with a large -Xmn.
set "others=%options:+UseSerialGC=%"
set "others=%others:+UseParallelGC=%"
set "others=%others:+UseZGC=%"
set "others=%others:+UseShenandoahGC=%"
set "others=%others:+UseEpsilonGC=%"
set "collector="
if "%others%"=="%options%" set "collector=-XX:+UseG1GC"

if defined one_shot goto command

if not defined NAMESRV_LOG_FORMAT set "NAMESRV_LOG_FORMAT=file"
set "logging="
if "%NAMESRV_LOG_FORMAT%"=="file" set "logging=logback.xml"
if "%NAMESRV_LOG_FORMAT%"=="stdout" set "logging=logback-stdout.xml"
if "%NAMESRV_LOG_FORMAT%"=="json" set "logging=logback-stdout.xml"
if not defined logging echo mqnamesrv: NAMESRV_LOG_FORMAT is "%NAMESRV_LOG_FORMAT%", expected: file, stdout or json; using file>&2
if not defined logging set "NAMESRV_LOG_FORMAT=file"
if not defined logging set "logging=logback.xml"

rem NAMESRV_LOG_DIR stays undefined, so that a directory in logback.xml takes effect.
set "gc_dir=%USERPROFILE%\logs\rocketmqlogs"
if defined NAMESRV_LOG_DIR set "gc_dir=%NAMESRV_LOG_DIR%"
if not exist "%gc_dir%" mkdir "%gc_dir%"
rem Each start creates a GC log. The newest 10 files stay; those of running processes cannot be deleted.
for /f "skip=10 delims=" %%f in ('dir /b /a-d /o-d "%gc_dir%\gc-*.log*" 2^>nul ^| findstr /r /c:"^gc-[0-9][0-9]*\.log"') do del "%gc_dir%\%%f" 2>nul

"%java%" -Dnamesrv.compat=org.apache.rocketmq.namesrv.NamesrvStartup ^
 %collector% -XX:MaxTenuringThreshold=1 -XX:InlineSmallCode=1000 -Dio.netty.leakDetection.level=disabled %JAVA_OPT% %HEAP_OPTS% ^
 -XX:+ExitOnOutOfMemoryError -XX:-OmitStackTraceInFastThrow ^
 -XX:+IgnoreUnrecognizedVMOptions -XX:MaxDirectMemorySize=512m ^
 -XX:Tier3InvocationThreshold=600 -XX:Tier4InvocationThreshold=30000 -XX:Tier4CompileThreshold=60000 -XX:Tier4BackEdgeThreshold=1000000 ^
 -Xlog:disable -Xlog:all=warning:stderr:uptime,level,tags ^
 -Xlog:cds*=off,aot*=off:stderr -Xlog:async ^
 -Dfile.encoding=UTF-8 -Dfastjson2.parser.safeMode=true ^
 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ^
 -Xlog:gc*:file="%gc_dir%\gc-%%p.log":time,tags:filecount=5,filesize=10M ^
 -Dlogback.configurationFile="%install_dir%\conf\%logging%" -Dio.namesrv.installation="%install_dir%" ^
 %JAVA_OPT_EXT% ^
 -cp "%class_path%" ^
 io.namesrv.server.NamesrvStartup %*
exit /b %ERRORLEVEL%

rem Commands write no log files. Scripts parse their standard output, so the JVM must not print there.
:command
set "NAMESRV_ARCHIVE_PROBLEM=the scripts for Windows do not support it"
"%java%" %collector% -XX:+DisplayVMOutputToStderr %JAVA_OPT% %HEAP_OPTS% -XX:+IgnoreUnrecognizedVMOptions -XX:MaxDirectMemorySize=512m ^
 -Dfile.encoding=UTF-8 -Dfastjson2.parser.safeMode=true ^
 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ^
 -Dlogback.configurationFile="%install_dir%\conf\logback-none.xml" -Dio.namesrv.installation="%install_dir%" ^
 %JAVA_OPT_EXT% -cp "%class_path%" %class% %*
exit /b %ERRORLEVEL%
