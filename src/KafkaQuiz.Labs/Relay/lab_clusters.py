"""The clusters that a learner builds in labs with ports of their own. The relay serves them beside the learner's usual cluster."""

from __future__ import annotations

import asyncio
import contextlib
import dataclasses

from brokers import BROKER_SECONDS, Broker, BrokerError, Cluster
from messages import show, text
from options import MAX_BOOTSTRAP_SERVERS, Address, Options

# LabPorts.cs has the same range. It leaves out the usual ports of Kafka, such as 9092, 19092 and 29092.
LAB_PORTS = range(20_000, 28_020)
API_VERSIONS = 18


class LabCluster(Cluster):
    """The server has named its ports, so nothing is forwarded to a program that has not answered as Kafka."""

    async def connect(self, address: Address) -> Broker:
        broker = await super().connect(address)
        with contextlib.ExitStack() as cleanup:
            cleanup.callback(broker.close)
            try:
                response = await asyncio.wait_for(broker.request(API_VERSIONS, 0, b""), BROKER_SECONDS)
            except asyncio.TimeoutError as error:
                raise BrokerError("timeout") from error
            except (OSError, EOFError) as error:
                # Docker accepts connections to a published port before anything listens in the container.
                raise BrokerError("refused") from error
            if response.integer(2) != 0 or response.integer(4) <= 0:
                raise BrokerError("not-kafka")
            cleanup.pop_all()
        return broker


class LabClusters:
    def __init__(self, options: Options) -> None:
        # The learner's credentials are for their usual cluster, and go to no other.
        self._plaintext = dataclasses.replace(options, tls=None, mechanism=None, user="", password="")
        self._by_server: dict[Address, LabCluster] = {}

    @property
    def ports(self) -> set[int]:
        return {server.port for server in self._by_server}

    def add(self, servers: str) -> None:
        """Ignores every address that is not a lab's port on this computer."""
        addresses = filter(None, map(Address.parse, servers.split(",")[:MAX_BOOTSTRAP_SERVERS]))
        bootstrap = [address for address in addresses if address.host == "localhost" and address.port in LAB_PORTS]
        if all(address in self._by_server for address in bootstrap):
            return
        cluster = LabCluster(dataclasses.replace(self._plaintext, bootstrap=bootstrap))
        self._by_server.update(dict.fromkeys(bootstrap, cluster))
        listed = ",".join(map(str, bootstrap))
        show(text(f"이 실습의 포트로 전달합니다: {listed}", f"Forwarding to this lab's ports: {listed}"))

    def find(self, address: Address) -> LabCluster | None:
        return next((cluster for cluster in self._by_server.values() if cluster.knows(address)), None)

    async def discover(self, address: Address) -> LabCluster | None:
        """Asks the clusters whether one of them advertises the address by now."""
        await asyncio.gather(*(cluster.refresh(address) for cluster in set(self._by_server.values())))
        return self.find(address)
