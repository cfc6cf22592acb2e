# 터널을 열고 Kafka Connect 워커를 분산 모드로 실행합니다. 고칠 필요가 없습니다.
# Opens the tunnel and runs a Kafka Connect worker in distributed mode. You need not change it.
from __future__ import annotations

import argparse
import contextlib
import http.client
import io
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
import uuid
from pathlib import Path
from typing import Iterator, NoReturn

IMAGE = "apache/kafka:4.3.1"
SETTINGS_FILE = "target/worker.properties"
JVM_OPTIONS = ["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlog4j2.configurationFile=log4j2.properties"]
MAIN = ["org.apache.kafka.connect.cli.ConnectDistributed", SETTINGS_FILE]
STOP_SECONDS = 60
POLL_SECONDS = 0.3


def say(korean: str, english: str) -> None:
    print(f"{korean}\n{english}", flush=True)


def fail(korean: str, english: str) -> NoReturn:
    say(korean, english)
    sys.exit(2)


class LocalWorker:
    """Runs on the jars of KAFKA_HOME, and on any that are in the folder libs."""

    def __init__(self, kafka_home: str) -> None:
        self.rest_host = "127.0.0.1"
        self.tunnel_options: list[str] = []
        self._folders = [Path("libs"), Path(kafka_home, "libs")]
        if not any(jar for folder in self._folders for jar in folder.glob("connect-runtime-[4-9].*.jar")):
            fail(
                f"KAFKA_HOME({kafka_home})에 Kafka 4.x의 Connect가 없습니다. 바이너리 배포판의 폴더를 지정하거나 --docker를 붙이세요.",
                f"KAFKA_HOME ({kafka_home}) has no Connect of Kafka 4.x. Set it to the binary distribution's folder, or add --docker.",
            )
        java_home = os.environ.get("JAVA_HOME")
        java = shutil.which("java", path=os.path.join(java_home, "bin") if java_home else None)
        self._java = java or fail("Java 17 이상을 설치하고 JAVA_HOME을 확인하세요.", "Install Java 17 or later, and check JAVA_HOME.")

    def command(self) -> list[str]:
        return [self._java, *JVM_OPTIONS, "-cp", os.pathsep.join(str(folder / "*") for folder in self._folders), *MAIN]

    def stop(self, process: subprocess.Popen[bytes]) -> None:
        # On Windows this would kill the worker before it saves its offsets. There, Ctrl+C reaches it through the console.
        if os.name != "nt":
            process.terminate()


def warn_if_rootless() -> None:
    # Docker's API lists "rootless" among the security options, and Podman's own command prints "rootless: true".
    info = subprocess.run(["docker", "info"], capture_output=True).stdout
    if re.search(rb"(?m)^\s*rootless(: true)?\s*$", info):
        say(
            "경고: 루트리스(rootless) Podman이나 Docker의 컨테이너는 기본 설정에서 호스트의 루프백 주소에 접근할 수 없어 터널에 연결하지 못합니다. "
            "Ctrl+C로 끝낸 뒤, Kafka 4.x의 압축을 푼 폴더를 KAFKA_HOME에 지정하고 --docker 없이 다시 실행하세요.",
            "Warning: by default, containers of rootless Podman or Docker cannot reach the host's loopback, where the tunnel listens. "
            "Press Ctrl+C, set KAFKA_HOME to an unpacked Kafka 4.x, and run this again without --docker.",
        )


class ContainerWorker:
    """Runs in Apache's image, with this folder mounted."""

    def __init__(self, port: int, has_tunnel: bool) -> None:
        version = subprocess.run(["docker", "version"], capture_output=True) if shutil.which("docker") else None
        if version is None or version.returncode != 0:
            fail(
                "Docker를 쓸 수 없습니다. Docker를 시작하거나, Kafka 4.x의 압축을 푼 폴더를 KAFKA_HOME에 지정하세요.",
                "Docker is not available. Start it, or set KAFKA_HOME to an unpacked Kafka 4.x.",
            )
        is_podman = b"Podman" in version.stdout
        host = "host.containers.internal" if is_podman else "host.docker.internal"
        self.tunnel_options = ["--containers", host]
        self._name = f"kafkaquiz-connect-{uuid.uuid4().hex[:8]}"
        if has_tunnel:
            if sys.platform == "linux" and b"Docker Desktop" not in version.stdout:
                warn_if_rootless()
            self.rest_host = "0.0.0.0"
            # The REST API has no login, so it is published on loopback only.
            self._options = ["--network", "bridge", "--publish", f"127.0.0.1:{port}:{port}"]
            if sys.platform == "linux" and not is_podman and b"Docker Desktop" not in version.stdout:
                self._options += ["--add-host", f"{host}:host-gateway"]
        else:
            # A learner's own Kafka usually advertises localhost.
            self.rest_host = "127.0.0.1"
            self._options = ["--network", "host"]
        if sys.platform == "linux":
            self._options += ["--user", f"{os.getuid()}:{os.getgid()}"]

    def command(self) -> list[str]:
        container = ["--rm", "--sig-proxy=false", "--name", self._name, "--volume", f"{Path.cwd()}:/lab:z", "--workdir", "/lab"]
        return ["docker", "run", *container, *self._options, IMAGE, "java", *JVM_OPTIONS, "-cp", "libs/*:/opt/kafka/libs/*", *MAIN]

    def stop(self, process: subprocess.Popen[bytes]) -> None:
        subprocess.run(["docker", "stop", "-t", str(STOP_SECONDS), self._name], capture_output=True)
        # While the image is being pulled, there is no container to stop yet.
        process.terminate()


@contextlib.contextmanager
def open_tunnel(options: list[str]) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Yields the process and the worker's bootstrap.servers line."""
    # Ctrl+C must not reach the tunnel: the worker still needs it to save its offsets.
    with subprocess.Popen(
        [sys.executable, "tunnel.py", "--port", "0", *options],
        stdout=subprocess.PIPE,
        text=True,
        errors="replace",
        start_new_session=True,
        creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
    ) as tunnel:
        try:
            assert tunnel.stdout
            local = tunnel.stdout.readline()
            if not local:
                fail_for_tunnel()
            print(local, end="")
            line = tunnel.stdout.readline() if options else local
            threading.Thread(target=sys.stdout.writelines, args=[tunnel.stdout], daemon=True).start()
            yield tunnel, line.split()[-1]
        finally:
            tunnel.terminate()


def fail_for_tunnel() -> NoReturn:
    fail(
        "터널이 닫혔습니다. 만료되었다면 실습 페이지에서 tunnel.py를 다시 받으세요. 실습을 다시 시작했다면 프로젝트 전체를 받으세요.",
        "The tunnel is closed. If it has expired, download tunnel.py from the lab's page; after restarting the lab, the whole project.",
    )


def read_settings(file: str) -> list[str]:
    lines = Path(file).read_text(encoding="utf-8-sig", errors="replace").replace("\\\n", "").splitlines()
    return [line.strip() for line in lines if line.strip() and not line.lstrip().startswith("#")]


def write_settings(connection: list[str], listener: str) -> None:
    # The clients of the tasks do not inherit the worker's login.
    clients = [prefix + line for prefix in ("", "producer.", "consumer.", "admin.") for line in connection]
    lines = [*read_settings("worker.properties"), *read_settings("lab.properties"), *clients, f"listeners={listener}"]
    file = Path(SETTINGS_FILE)
    file.parent.mkdir(exist_ok=True)
    file.touch(mode=0o600)
    file.write_text("\n".join(lines) + "\n", encoding="utf-8")


def require_free_port(port: int) -> None:
    with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port), timeout=1):
        fail(
            f"{port}번 포트가 사용 중입니다. 다른 워커를 끝내거나 --port 18083처럼 다른 포트를 지정하세요.",
            f"Port {port} is in use. Stop the other worker, or add an option such as --port 18083.",
        )


def is_ready(port: int) -> bool:
    with contextlib.suppress(OSError, http.client.HTTPException):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=15)) as rest:
            rest.request("GET", "/health")
            return rest.getresponse().status == 200
    return False


def watch(process: subprocess.Popen[bytes], tunnel: subprocess.Popen[str] | None, port: int) -> NoReturn:
    is_announced = False
    while process.poll() is None:
        if tunnel and tunnel.poll() is not None:
            fail_for_tunnel()
        if not is_announced and is_ready(port):
            is_announced = True
            say(
                f"Connect가 준비되었습니다: http://localhost:{port} (다른 터미널에서 계속하세요. 끝내려면 Ctrl+C)",
                f"Connect is ready: http://localhost:{port} (continue in another terminal; Ctrl+C stops it)",
            )
        time.sleep(POLL_SECONDS)
    fail("워커가 종료되었습니다. 위의 오류와 connect.log를 확인하세요.", "The worker has exited. See the errors above, and connect.log.")


def handle_stop_signals(handler) -> None:
    for name in ("SIGINT", "SIGTERM", "SIGHUP"):
        if hasattr(signal, name):
            signal.signal(getattr(signal, name), handler)


def run(worker: LocalWorker | ContainerWorker, tunnel: subprocess.Popen[str] | None, connection: list[str], port: int) -> None:
    write_settings(connection, f"http://{worker.rest_host}:{port}")
    say("워커를 시작하는 중입니다. 로그는 connect.log에 남습니다.", "Starting the worker. Its log is connect.log.")
    process = subprocess.Popen(worker.command(), stdin=subprocess.DEVNULL)
    try:
        watch(process, tunnel, port)
    finally:
        # A second Ctrl+C would leave the worker behind.
        handle_stop_signals(signal.SIG_IGN)
        worker.stop(process)
        try:
            process.wait(STOP_SECONDS)
        except subprocess.TimeoutExpired:
            process.kill()


def main() -> None:
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace", line_buffering=True)
    parser = argparse.ArgumentParser(description="Kafka Connect 워커를 실행합니다. Runs a Kafka Connect worker.")
    parser.add_argument("--docker", action="store_true", help="KAFKA_HOME이 있어도 Docker를 씁니다. Use Docker even if KAFKA_HOME is set.")
    parser.add_argument("--port", type=int, default=8083, help="REST API의 포트. The port of the REST API (8083).")
    options = parser.parse_args()
    if not 0 < options.port < 65536:
        fail("--port는 1에서 65535까지입니다.", "--port must be from 1 to 65535.")
    require_free_port(options.port)

    kafka_home = None if options.docker else os.environ.get("KAFKA_HOME")
    kafka_home = kafka_home and os.path.abspath(os.path.expanduser(kafka_home))
    os.chdir(Path(__file__).resolve().parent)
    has_tunnel = Path("tunnel.py").exists()
    worker = LocalWorker(kafka_home) if kafka_home else ContainerWorker(options.port, has_tunnel)

    handle_stop_signals(signal.default_int_handler)
    try:
        if has_tunnel:
            with open_tunnel(worker.tunnel_options) as (tunnel, servers):
                run(worker, tunnel, [servers], options.port)
        else:
            run(worker, None, read_settings("client.properties"), options.port)
    except KeyboardInterrupt:
        say("워커를 종료했습니다.", "The worker has stopped.")


if __name__ == "__main__":
    main()
