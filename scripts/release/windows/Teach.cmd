@echo off
rem Starts the class server and opens the instructor's page. Options and commands, such as --port 8081 or
rem backup FILE, are passed on.
setlocal
title Cluster Room class server
set "APP=%~dp0@APP@"
set "DATA=%~dp0data"
set "CLUSTER_ROOM_LAUNCHER=Teach.cmd"
if not exist "%APP%\node.exe" goto notExtracted
if not exist "%DATA%" mkdir "%DATA%"
if not exist "%DATA%" goto readOnly
"%APP%\node.exe" "%APP%\program\cli\windows-launcher.js" class %* --data "%DATA%"
rem A crash has a negative exit code.
if %errorlevel% neq 0 goto failed
exit /b 0

:notExtracted
echo The folder @APP@ is missing. Right-click the ZIP file, select "Extract All",
echo and then double-click Teach.cmd in the extracted folder.
goto failed

:readOnly
echo Classes cannot be stored beside Teach.cmd, because you cannot write to this folder.
echo Copy the whole folder to your user folder or to a USB drive, and start Teach.cmd there.

:failed
pause
exit /b 1
