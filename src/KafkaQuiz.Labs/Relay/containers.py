"""Finds Kafka brokers in Docker and Podman, and connects to them from inside their containers.

Every command that the relay gives a container engine is in this module. Its arguments come from the engine and from the broker's own
configuration, never from the server. The scripts need only bash and BusyBox, and no root.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import re
import shutil
import socket
import subprocess
import threading
import time
from dataclasses import dataclass
from typing import Any, NamedTuple

from messages import text
from options import Address

ENGINE_SECONDS = 30
MAX_PROBE_PAUSE_SECONDS = 60
PIPE_BYTES = 32 * 1024

KAFKA_IMAGE = re.compile(r"kafka|cp-server|confluent-local")
CLIENT_IMAGE = re.compile(r"kafka.*(ui|connect|rest|exporter|manager|cat)\b")
BROKER_VARIABLE = re.compile(r"KAFKA_(CFG_)?(ADVERTISED_LISTENERS|LISTENERS|PROCESS_ROLES)=")

# Prints the network settings of the running Kafka process, however the image has produced them. Passwords are not among them.
READ_SETTINGS = r"""
keys='(advertised\.)?(listeners|port|host\.name)|(node|broker)\.id|listener\.security\.protocol\.map|inter\.broker\.listener\.name'
keys="^ *($keys|controller\.listener\.names|controller\.quorum\.(voters|bootstrap\.servers)|zookeeper\.connect) *[=:]"
for process in /proc/[0-9]*; do
  found=
  while IFS= read -r -d '' word; do
    case $found:$word in
      :kafka.Kafka | :*/kafka.Kafka | :*.SupportedKafka) found=yes ;;
      yes:*=*) echo "$word" ;;
      yes:/*) grep -E "$keys" "$word" ;;
      yes:*) grep -E "$keys" "$process/cwd/$word" ;;
    esac
  done < "$process/cmdline"
  [ -z "$found" ] || break
done 2>/dev/null | grep -E "$keys"
PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin:/kafka/bin:$KAFKA_HOME/bin
echo "tool=$(command -v kafka-topics.sh || command -v kafka-topics)"
"""

# Prints one byte once it is connected, and copies both ways until either side closes. It waits for its children, because Kafka as
# process 1 would not reap them. BusyBox's cat uses sendfile, which can hold a response back, so dd does the copying.
PIPE_TO_BROKER = (
    "exec 3<>/dev/tcp/$1/$2 4<&0 || exit; printf +; "
    f"dd bs={PIPE_BYTES} <&3 & dd bs={PIPE_BYTES} <&4 >&3 & wait -n; kill $(jobs -p); wait"
)


class Engine(NamedTuple):
    name: str
    path: str

    def run(self, *arguments: str, script: str = "") -> subprocess.CompletedProcess[str]:
        try:
            # As bytes, because Windows would give the script line ends that bash cannot read.
            result = subprocess.run([self.path, *arguments], input=script.encode(), capture_output=True, timeout=ENGINE_SECONDS)
        except (OSError, subprocess.TimeoutExpired) as error:
            return subprocess.CompletedProcess(arguments, 1, "", str(error))
        output, errors = result.stdout.decode(errors="replace"), result.stderr.decode(errors="replace")
        return subprocess.CompletedProcess(arguments, result.returncode, output, errors)


class Listener(NamedTuple):
    name: str
    protocol: str
    bound: Address
    advertised: Address


def parse_listeners(value: str) -> dict[str, Address]:
    """By name. The host is empty for all interfaces."""
    entries = re.findall(r"(?:^|,)\s*([\w-]+)://\[?([\w.:-]*?)\]?:(\d{1,5})(?=\s*(?:,|$))", value, re.ASCII)
    return {name.upper(): Address("" if host in ("0.0.0.0", "::") else host, int(port)) for name, host, port in entries}


@dataclass
class Container:
    """A container in which Kafka runs."""

    engine: Engine
    details: dict[str, Any]
    settings: dict[str, str]

    @property
    def id(self) -> str:
        return self.details["Id"]

    @property
    def name(self) -> str:
        return self.details["Name"].lstrip("/")

    @property
    def node(self) -> int | None:
        """None if ZooKeeper assigns it."""
        value = self.settings.get("node.id") or self.settings.get("broker.id", "")
        return int(value) if value.isdecimal() else None

    @property
    def listeners(self) -> list[Listener]:
        """Those for clients, so a controller has none. The one that brokers use comes first: it works in all their containers."""
        setting = self.settings.get
        bound = parse_listeners(setting("listeners") or f"PLAINTEXT://{setting('host.name', '')}:{setting('port', '9092')}")
        advertised = parse_listeners(setting("advertised.listeners", ""))
        if not advertised and setting("advertised.host.name"):
            port = setting("advertised.port") or setting("port", "9092")
            advertised = parse_listeners(f"PLAINTEXT://{setting('advertised.host.name')}:{port}")
        protocols = dict(re.findall(r"([\w-]+)\s*:\s*(\w+)", setting("listener.security.protocol.map", "").upper()))
        for_controllers = re.findall(r"[\w-]+", setting("controller.listener.names", "").upper())

        listeners = []
        for name, address in (advertised or bound).items():
            if name in bound and name not in for_controllers:
                inside = Address(bound[name].host or "127.0.0.1", bound[name].port)
                outside = Address(address.host or self.details["Config"]["Hostname"], address.port)
                listeners.append(Listener(name, protocols.get(name, name), inside, outside))
        between_brokers = setting("inter.broker.listener.name", "PLAINTEXT").upper()
        return sorted(listeners, key=lambda listener: listener.name != between_brokers)

    @property
    def published_ports(self) -> dict[int, int]:
        """From this computer's port to the container's."""
        if self._shared_network == "host":
            return {listener.bound.port: listener.bound.port for listener in self.listeners}
        ports = self.details["NetworkSettings"].get("Ports") or {}
        pairs = [(binding.get("HostPort") or "", *port.split("/")) for port, bindings in ports.items() for binding in bindings or []]
        # An engine leaves the host's port empty if it has not assigned one.
        return {int(outside): int(inside) for outside, inside, *protocol in pairs if outside.isdecimal() and protocol != ["udp"]}

    @property
    def host_names(self) -> set[str]:
        names = {self.name, self.details["Config"]["Hostname"]}
        for network_name, network in self._networks.items():
            names.update([f"{self.name}.{network_name}", network.get("IPAddress"), *(network.get("Aliases") or [])])
        return {name.lower() for name in names if name}

    def is_called(self, name: str) -> bool:
        """By its name, its Compose service or the start of its id."""
        service = (self.details["Config"].get("Labels") or {}).get("com.docker.compose.service")
        return name in (self.name, service) or (len(name) >= 4 and self.id.startswith(name))

    def is_peer_of(self, other: Container) -> bool:
        """The cluster id cannot tell: the official image gives every cluster the same one."""
        is_other_node = self.node is None or self.node != other.node
        return self.engine == other.engine and is_other_node and not self._controllers.isdisjoint(other._controllers)

    @property
    def _networks(self) -> dict[str, Any]:
        return self.details["NetworkSettings"].get("Networks") or {}

    @property
    def _shared_network(self) -> str | None:
        mode = self.details["HostConfig"].get("NetworkMode", "")
        return mode if mode == "host" or mode.startswith("container:") else None

    @property
    def _controllers(self) -> set[tuple[str, str, str]]:
        """The network, host and port of each controller or ZooKeeper server. ZooKeeper's path counts as part of the port."""
        keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"]
        servers, _, path = next(filter(None, map(self.settings.get, keys)), "").partition("/")
        networks = list(self._networks) or [self._shared_network or ""]
        controllers = set()
        for server in filter(None, servers.lower().split(",")):
            host, _, port = server.strip().rpartition("@")[2].partition(":")
            if host in ("localhost", "127.0.0.1"):
                controllers.add((self._shared_network or f"container:{self.id}", "localhost", port + path))
                controllers.update((network, name, port + path) for network in networks for name in self.host_names)
            else:
                controllers.update((network, host, port + path) for network in networks)
        return controllers


def may_run_kafka(details: dict[str, Any]) -> bool:
    """Nothing is run in any other container."""
    config = details["Config"]
    image = config.get("Image", "").rpartition("/")[2]
    has_broker_image = KAFKA_IMAGE.search(image) and not CLIENT_IMAGE.search(image)
    return bool(has_broker_image) or any(BROKER_VARIABLE.match(variable) for variable in config.get("Env") or [])


def group_clusters(containers: list[Container]) -> list[list[Container]]:
    """The clusters that have a broker, each with its containers in order of name."""
    clusters: list[list[Container]] = []
    for container in sorted(containers, key=lambda container: container.name):
        joined = [cluster for cluster in clusters if any(map(container.is_peer_of, cluster))]
        members = [member for cluster in joined for member in cluster] + [container]
        clusters = [cluster for cluster in clusters if cluster not in joined] + [sorted(members, key=lambda member: member.name)]
    return [cluster for cluster in clusters if any(member.listeners for member in cluster)]


class ContainerScanner:
    """Lists the running Kafka containers. It reads each container once, so a scan usually costs one `docker ps`."""

    def __init__(self) -> None:
        self.problems: list[str] = []
        self.is_denied = False
        self._engines = [Engine(name, path) for name in ("docker", "podman") if (path := shutil.which(name))]
        self._known: dict[str, Container | None] = {}
        self._first_seen: dict[str, float] = {}
        self._next_probe: dict[str, float] = {}

    def scan(self) -> list[Container]:
        # The docker command may be Podman's, and then both list the same containers.
        running: dict[str, Engine] = {}
        for engine in self._engines:
            for container_id in self._list(engine):
                running.setdefault(container_id, engine)

        # A container may be started again with other settings.
        self._known = {key: container for key, container in self._known.items() if key in running}
        self._first_seen = {key: self._first_seen.get(key, time.monotonic()) for key in running}
        for container_id, engine in running.items():
            if container_id not in self._known and self._next_probe.get(container_id, 0) <= time.monotonic():
                self._probe(engine, container_id)
        return [container for container in self._known.values() if container]

    def _list(self, engine: Engine) -> list[str]:
        result = engine.run("ps", "--quiet", "--no-trunc")
        if result.returncode == 0:
            return re.findall(r"^[0-9a-f]{64}\b", result.stdout, re.MULTILINE)
        if re.search("permission denied|access is denied", result.stderr, re.IGNORECASE):
            self.is_denied = True
            self._report(
                f"{engine.name} 명령을 쓸 권한이 없습니다. docker 그룹에 가입(sudo usermod -aG docker $USER)하고 다시 로그인한 뒤 실행하세요.",
                f"You have no permission to use {engine.name}. Join the docker group (sudo usermod -aG docker $USER), "
                "log in again and repeat the command.",
            )
        else:
            cause = result.stderr.strip().partition("\n")[0]
            self._report(f"{engine.name} 컨테이너를 조회할 수 없습니다: {cause}", f"Cannot list the containers of {engine.name}: {cause}")
        # An engine that does not answer has not stopped its containers.
        return [container.id for container in self._known.values() if container and container.engine == engine]

    def _probe(self, engine: Engine, container_id: str) -> None:
        # Kafka may be about to start, or never start, as in a container for its tools. So the pause grows with the container's age.
        now = time.monotonic()
        self._next_probe[container_id] = now + min((now - self._first_seen[container_id]) / 10, MAX_PROBE_PAUSE_SECONDS)
        try:
            details = json.loads(engine.run("container", "inspect", container_id).stdout)[0]
        except (ValueError, LookupError):
            return
        if not may_run_kafka(details):
            self._known[container_id] = None
            return

        result = engine.run("exec", "-i", container_id, "bash", "-s", script=READ_SETTINGS)
        # Java escapes the colons when it writes a properties file.
        settings = dict(re.findall(r"^ *([a-z.]+) *[=:] *(.*?)\s*?$", result.stdout.replace("\\", ""), re.MULTILINE))
        container = Container(engine, details, settings)
        if "executable file" in result.stdout + result.stderr:
            self._known[container_id] = None
            self._report(
                f"{container.name} 컨테이너에 bash가 없습니다. 포트를 공개하고 --bootstrap-server로 지정하세요.",
                f"The container {container.name} has no bash. Publish its port, and name that with --bootstrap-server.",
            )
        elif result.returncode == 0 and settings.keys() - {"tool"}:
            self._known[container_id] = container

    def _report(self, korean: str, english: str) -> None:
        if text(korean, english) not in self.problems:
            self.problems.append(text(korean, english))


async def open_in_container(container: Container, listener: Listener) -> socket.socket:
    """A socket that leads to the listener. The container is addressed by its id, since another one may take its name."""
    pipe = ["bash", "-c", PIPE_TO_BROKER, "kafkaquiz-relay", listener.bound.host, str(listener.bound.port)]
    command = [container.engine.path, "exec", "-i", container.id, *pipe]
    near, far = socket.socketpair()
    threading.Thread(target=run_pipe, args=(command, far), daemon=True).start()
    with contextlib.ExitStack() as cleanup:
        cleanup.enter_context(near)
        near.setblocking(False)
        if await asyncio.get_running_loop().sock_recv(near, 1) != b"+":
            raise ConnectionRefusedError
        cleanup.pop_all()
        return near


def run_pipe(command: list[str], connection: socket.socket) -> None:
    """Copies between the socket and the command. Windows cannot give a process a socket as its standard input."""
    with connection, contextlib.suppress(OSError):
        # In a session of its own, Ctrl+C does not kill it. It ends when its input closes, and so does the script in the container.
        process = subprocess.Popen(
            command, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, start_new_session=True
        )
        threading.Thread(target=copy_responses, args=(process, connection), daemon=True).start()
        assert process.stdin
        with contextlib.suppress(OSError), process.stdin:
            while data := connection.recv(PIPE_BYTES):
                while data:
                    data = data[process.stdin.write(data) :]
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(ENGINE_SECONDS)
        process.kill()
        process.wait()


def copy_responses(process: subprocess.Popen[bytes], connection: socket.socket) -> None:
    assert process.stdout
    with contextlib.suppress(OSError), process.stdout:
        while data := process.stdout.read(PIPE_BYTES):
            connection.sendall(data)
        connection.shutdown(socket.SHUT_WR)
