@echo off
rem Starts the game and opens it in the browser. Options such as --port 5174 are passed on.
setlocal
title Cluster Room
set "APP=%~dp0@APP@"
set "CLUSTER_ROOM_DATA=%~dp0data"
if not exist "%APP%\node.exe" goto notExtracted
"%APP%\node.exe" "%APP%\program\cli\windows-launcher.js" %*
rem A crash has a negative exit code.
if %errorlevel% neq 0 goto failed
exit /b 0

:notExtracted
echo The folder @APP@ is missing. Right-click the ZIP file, select "Extract All",
echo and then double-click Play.cmd in the extracted folder.

:failed
pause
exit /b 1
