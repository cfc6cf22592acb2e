"""Chooses the learner's cluster, and the way to each of its brokers: directly, or through its container."""

from __future__ import annotations

import asyncio
import contextlib
import json
import os
import sys

from brokers import Broker, BrokerError, Cluster
from containers import ENGINE_SECONDS, Container, ContainerScanner, Listener, group_clusters, open_in_container
from lab_clusters import LabClusters
from messages import SETTINGS, FatalError, show, text
from options import DEFAULT_SERVER, MAX_BOOTSTRAP_SERVERS, Address, Options
from ports import is_port_open

SCAN_SECONDS = 3
# The description travels in the WebSocket's address. KafkaContainers.cs has the same limit.
MAX_DESCRIBED_CONTAINERS = 12


def has_default_port(cluster: list[Container]) -> bool:
    return any(DEFAULT_SERVER.port in container.published_ports for container in cluster)


def is_published(cluster: list[Container]) -> bool:
    """Whether a client on this computer gets from the default address to every broker."""
    brokers = [container for container in cluster if container.listeners]
    reachable = [
        listener
        for broker in brokers
        for listener in broker.listeners
        if listener.advertised.canonical().host == "localhost"
        and broker.published_ports.get(listener.advertised.port) == listener.bound.port
    ]
    entry = next((listener.name for listener in reachable if listener.advertised.port == DEFAULT_SERVER.port), None)
    return entry is not None and sum(listener.name == entry for listener in reachable) == len(brokers)


def list_names(cluster: list[Container]) -> str:
    return ", ".join(container.name for container in cluster)


def ask_for_cluster(clusters: list[list[Container]], may_ask: bool) -> list[Container]:
    show(text("Kafka 클러스터가 여러 개 실행 중입니다.", "Several Kafka clusters are running:"))
    numbered = {str(number): cluster for number, cluster in enumerate(clusters, 1)}
    for number, cluster in numbered.items():
        show(f"  {number}) {list_names(cluster)}")
    answers = {**{container.name: cluster for cluster in clusters for container in cluster}, **numbered}
    if may_ask and sys.stdout.isatty():
        # The standard input is the pipe that brought this program.
        with contextlib.suppress(OSError), open("CONIN$" if os.name == "nt" else "/dev/tty", errors="replace") as terminal:
            while True:
                print(text("실습에 쓸 클러스터의 번호: ", "Number of the cluster for the labs: "), end="", flush=True)
                if not (answer := terminal.readline()):
                    break
                if answer.strip() in answers:
                    return answers[answer.strip()]
    example = f"--container {clusters[0][0].name}"
    raise FatalError(text(f"명령 끝에 컨테이너 이름을 붙여 다시 실행하세요. 예: {example}", f"Run the command again and name one, as in: {example}"))


class ClusterChoice:
    """The containers of the learner's cluster. The choice is kept: stopping that cluster never exposes another one."""

    def __init__(self, options: Options, name: str | None) -> None:
        self.name = name
        self.scanner = ContainerScanner()
        self.is_scanning = options.searches_containers
        # A lab with ports of its own needs no other cluster, and the next lab's may not exist yet.
        self.is_deferred = self.is_scanning and not name and SETTINGS.get("purpose") == "LabPorts"
        self.lab_ports: set[int] = set()
        self.is_on_default_port = False
        # Stopped containers stay members, since labs stop brokers and start them again.
        self.members: list[Container] = []
        self.running: set[str] = set()

    def choose(self) -> None:
        if self.is_scanning and not self.is_deferred:
            self.update(may_ask=True)

    def update(self, may_ask: bool = False) -> None:
        containers = self.scanner.scan()
        self.running = {container.id for container in containers}
        clusters = [cluster for cluster in group_clusters(containers) if self.name or not self._is_built_for_lab(cluster)]
        self.members = self._follow(clusters) if self.members else self._pick(clusters, may_ask)

    def _is_built_for_lab(self, cluster: list[Container]) -> bool:
        """Such a cluster is removed after its lab, so the choice must not settle on it."""
        return not has_default_port(cluster) and any(self.lab_ports.intersection(container.published_ports) for container in cluster)

    def _pick(self, clusters: list[list[Container]], may_ask: bool) -> list[Container]:
        if name := self.name:
            exact = [cluster for cluster in clusters if any(container.name == name for container in cluster)]
            clusters = exact or [cluster for cluster in clusters if any(container.is_called(name) for container in cluster)]
        elif on_default_port := list(filter(has_default_port, clusters)):
            clusters = on_default_port
        elif is_port_open(DEFAULT_SERVER.port):
            # This may also be Docker's proxy for a broker that has yet to start, so the scans go on.
            self.is_on_default_port = True
        if not clusters or (self.is_on_default_port and not has_default_port(clusters[0])):
            return []
        if len(clusters) == 1:
            return clusters[0]
        chosen = ask_for_cluster(clusters, may_ask)
        self.name = chosen[0].name
        return chosen

    def _follow(self, clusters: list[list[Container]]) -> list[Container]:
        members = {member.name: member for member in self.members}
        for cluster in clusters:
            if any(container.name in members and container.engine == members[container.name].engine for container in cluster):
                stopped = [member for member in self.members if all(member.node != container.node for container in cluster)]
                peers = [member for member in stopped if any(map(member.is_peer_of, cluster))]
                by_name = {container.name: container for container in [*peers, *cluster]}
                return [by_name[name] for name in sorted(by_name)]
        if has_default_port(self.members) and not self.name:
            # As without containers, the default address may get the next chapter's cluster.
            return next(filter(has_default_port, clusters), self.members)
        return self.members


class Router:
    """Opens the connections that the server asks for. An address from the server only selects among the cluster's own listeners."""

    def __init__(self, options: Options, choice: ClusterChoice) -> None:
        self._options = options
        self._choice = choice
        self._direct = Cluster(options)
        self._labs = LabClusters(options)
        self._search_wanted = asyncio.Event()
        self.description: dict[str, str] = {}

    @property
    def _is_direct(self) -> bool:
        return not self._choice.name and (not self._choice.members or is_published(self._choice.members))

    def add_lab(self, servers: str) -> None:
        self._labs.add(servers)
        self._choice.lab_ports = self._labs.ports

    async def announce(self) -> None:
        """Prints where connections go, and describes that for the server."""
        self.description = self._describe()
        if self._choice.is_deferred:
            return
        for container in self._choice.members:
            address = self._address_of(container) or text("컨트롤러", "controller")
            found = f"{container.name} ({container.engine.name}, {address})"
            show(text(f"Kafka 컨테이너를 찾았습니다: {found}", f"Found Kafka in the container {found}"))
        if self._choice.is_scanning and not self._choice.members and not self._choice.is_on_default_port:
            self._explain_waiting()
        elif self._is_direct:
            servers = self.description["bootstrap"]
            show(text(f"부트스트랩 서버로 전달합니다: {servers}", f"Forwarding to the bootstrap servers: {servers}"))
            await self._direct.refresh()

    async def wait_for_change(self) -> None:
        if self._choice.is_deferred:
            await self._search_wanted.wait()
            await asyncio.to_thread(self._choice.update)
            self._choice.is_deferred = False
            return
        while self._describe() == self.description:
            await asyncio.sleep(SCAN_SECONDS)
            if self._choice.is_scanning:
                await asyncio.to_thread(self._choice.update)

    async def connect(self, address: Address) -> Broker:
        # A lab's broker may advertise the usual cluster's address by mistake, which must not change the way to that cluster.
        is_usual = self._direct.knows(address) or self._find_route(address) is not None
        lab = None if is_usual else self._labs.find(address)
        if lab is None:
            try:
                return await self._connect_to_usual_cluster(address)
            except BrokerError:
                if is_usual or (lab := await self._labs.discover(address)) is None:
                    raise
        return await lab.connect(address)

    async def _connect_to_usual_cluster(self, address: Address) -> Broker:
        if self._choice.is_deferred:
            if not self._direct.knows(address):
                raise BrokerError("not-allowed")
            # The search ends with a new WebSocket, on which the server asks again.
            self._search_wanted.set()
            raise BrokerError("disconnected")
        route = self._find_route(address)
        if self._is_direct:
            try:
                return await self._direct.connect(address)
            except BrokerError:
                # Published ports may be out of reach, as from a dev container.
                if route is None:
                    raise
        if route is None:
            raise BrokerError("not-allowed" if self._choice.members else "refused")
        container, listener = route
        if container.id not in self._choice.running:
            raise BrokerError("refused")
        return await Broker.connect_over(lambda: open_in_container(container, listener), listener.advertised, self._options, ENGINE_SECONDS)

    def _find_route(self, address: Address) -> tuple[Container, Listener] | None:
        routes = [(container, listener) for container in self._choice.members for listener in container.listeners]
        wanted = address.canonical()
        advertised = [route for route in routes if route[1].advertised.canonical() == wanted]
        # A listener without a host advertises whichever name Java finds for the container.
        by_other_name = [route for route in routes if route[1].advertised.port == wanted.port and wanted.host in route[0].host_names]
        return next(iter(advertised + by_other_name), None)

    def _address_of(self, container: Container) -> str | None:
        """Prefers a listener for which the learner has given the credentials."""
        listeners = sorted(container.listeners, key=lambda listener: listener.protocol != self._options.security_protocol)
        return str(listeners[0].advertised) if listeners else None

    def _describe(self) -> dict[str, str]:
        members = self._choice.members
        description = {"bootstrap": ",".join(map(str, self._options.bootstrap))}
        if not members:
            return {**description, "engine": "denied"} if self._choice.scanner.is_denied else description
        if not self._is_direct:
            servers = list(dict.fromkeys(filter(None, map(self._address_of, members))))
            description["bootstrap"] = ",".join(servers[:MAX_BOOTSTRAP_SERVERS])
        nodes = [{"name": member.name, "id": member.node, "address": self._address_of(member)} for member in members]
        containers = {
            "engine": members[0].engine.name,
            "topicsTool": members[0].settings.get("tool") or None,
            "nodes": nodes[:MAX_DESCRIBED_CONTAINERS],
        }
        return {**description, "containers": json.dumps(containers, separators=(",", ":"))}

    def _explain_waiting(self) -> None:
        for problem in self._choice.scanner.problems:
            show(problem)
        if name := self._choice.name:
            show(text(f"Kafka가 실행 중인 {name} 컨테이너가 없습니다. 실행될 때까지 기다립니다.", f"No container named {name} runs Kafka. Waiting for it."))
        else:
            show(
                text(
                    f"{DEFAULT_SERVER} 주소와 컨테이너에서 Kafka를 찾지 못했습니다. 실행될 때까지 기다립니다.",
                    f"Found no Kafka at {DEFAULT_SERVER} or in a container. Waiting for one to start.",
                )
            )
