# confluent-kafka가 없으면 .venv에 설치한 뒤 app.py를 실행합니다.
# Runs app.py, after installing confluent-kafka into .venv if it is missing.
import importlib.util
import os
import subprocess
import sys
from pathlib import Path

folder = Path(__file__).resolve().parent
python = sys.executable
if importlib.util.find_spec("confluent_kafka") is None:
    environment = folder / ".venv"
    python = str(environment / ("Scripts/python.exe" if os.name == "nt" else "bin/python"))
    if not any(environment.glob("**/site-packages/confluent_kafka")):
        create = [sys.executable, "-m", "venv", str(environment)]
        install = [python, "-m", "pip", "install", "--disable-pip-version-check", "confluent-kafka>=2.10"]
        if subprocess.call(create) or subprocess.call(install):
            sys.exit(2)
try:
    sys.exit(subprocess.call([python, str(folder / "app.py")]))
except KeyboardInterrupt:
    sys.exit(2)
