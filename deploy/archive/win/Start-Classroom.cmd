@echo off
rem Starts KafkaQuiz for everybody on this network, and opens it in the browser. Options are those of "kafkaquiz start".
setlocal
title KafkaQuiz
if not exist "%~dp0app\kafkaquiz.exe" goto packed
"%~dp0app\kafkaquiz.exe" start --classroom %*
set code=%errorlevel%
rem The window would close before the error could be read.
if not %code%==0 pause
exit /b %code%

:packed
chcp 65001 >nul
echo 먼저 ZIP 파일의 압축을 모두 푸세요. / Extract the whole ZIP file first.
pause
exit /b 1
