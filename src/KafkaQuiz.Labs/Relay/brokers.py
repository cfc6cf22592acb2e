"""Connections to brokers, and the addresses to which the relay may open them."""

from __future__ import annotations

import asyncio
import base64
import contextlib
import hashlib
import hmac
import os
import socket
import ssl
import struct
import time
from typing import Awaitable, Callable

from messages import show, text
from network import open_socket, xor
from options import Address, Options

BROKER_SECONDS = 3
MAX_RESPONSE_BYTES = 1024 * 1024

OpenRoute = Callable[[], Awaitable[socket.socket]]


class BrokerError(Exception):
    """A failed connection to a broker. The server turns the reason into advice."""

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(detail)
        self.reason = reason


class Response:
    """Reads the fields of a response in one of Kafka's older, fixed-width versions."""

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._position = 0

    def take(self, count: int) -> bytes:
        """A negative count is Kafka's null."""
        start, end = self._position, self._position + max(count, 0)
        if end > len(self._data):
            raise BrokerError("not-kafka")
        self._position = end
        return self._data[start:end]

    def integer(self, size: int) -> int:
        return int.from_bytes(self.take(size), "big", signed=True)

    def string(self) -> str:
        return self.take(self.integer(2)).decode(errors="replace")


def kafka_string(value: str) -> bytes:
    return struct.pack("!h", len(value.encode())) + value.encode()


class Broker:
    """One connection to a broker. TLS and SASL end here, so the server never learns the credentials."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.reader = reader
        self.writer = writer

    @staticmethod
    async def connect(address: Address, options: Options) -> Broker:
        return await Broker.connect_over(lambda: open_socket(address.host, address.port), address, options, BROKER_SECONDS)

    @staticmethod
    async def connect_over(open_route: OpenRoute, address: Address, options: Options, seconds: float) -> Broker:
        try:
            return await asyncio.wait_for(Broker._connect(open_route, address, options), seconds)
        except (asyncio.TimeoutError, TimeoutError) as error:
            raise BrokerError("timeout") from error
        except (socket.gaierror, UnicodeError) as error:
            raise BrokerError("unknown-host") from error
        except ConnectionRefusedError as error:
            raise BrokerError("refused") from error
        except ssl.SSLError as error:
            raise BrokerError("tls", str(error)) from error
        except (OSError, asyncio.IncompleteReadError) as error:
            raise BrokerError("unreachable") from error

    @staticmethod
    async def _connect(open_route: OpenRoute, address: Address, options: Options) -> Broker:
        connection = await open_route()
        try:
            name = address.host if options.tls else None
            broker = Broker(*await asyncio.open_connection(sock=connection, ssl=options.tls, server_hostname=name))
        except ConnectionResetError as error:
            # A listener without TLS hangs up on the handshake.
            raise BrokerError("tls" if options.tls else "unreachable") from error
        try:
            if options.mechanism:
                await broker.authenticate(options.mechanism, options.user, options.password)
        except BaseException:
            broker.close()
            raise
        return broker

    def close(self) -> None:
        self.writer.close()

    async def request(self, api: int, version: int, body: bytes) -> Response:
        message = struct.pack("!hhi", api, version, 0) + kafka_string("kafkaquiz-relay") + body
        self.writer.write(struct.pack("!i", len(message)) + message)
        size = int.from_bytes(await self.reader.readexactly(4), "big")
        if not 4 <= size <= MAX_RESPONSE_BYTES:
            raise BrokerError("not-kafka")
        return Response((await self.reader.readexactly(size))[4:])

    async def authenticate(self, mechanism: str, user: str, password: str) -> None:
        handshake = await self.request(17, 1, kafka_string(mechanism))
        if handshake.integer(2) != 0:
            enabled = ", ".join(handshake.string() for _ in range(handshake.integer(4))) or "-"
            raise BrokerError("sasl", text(f"브로커가 지원하는 인증 방식: {enabled}", f"the broker's mechanisms: {enabled}"))
        if mechanism == "PLAIN":
            await self._exchange_sasl(f"\0{user}\0{password}")
            return
        try:
            await self._authenticate_with_scram("sha" + mechanism[-3:], user, password)
        except (KeyError, ValueError) as error:
            raise BrokerError("sasl") from error

    async def _authenticate_with_scram(self, digest: str, user: str, password: str) -> None:
        """RFC 5802."""
        nonce = os.urandom(18).hex()
        client_first = f"n={user.replace('=', '=3D').replace(',', '=2C')},r={nonce}"
        server_first = await self._exchange_sasl("n,," + client_first)
        challenge = dict(field.split("=", 1) for field in server_first.split(","))
        if not challenge["r"].startswith(nonce) or not 4096 <= int(challenge["i"]) <= 100_000:
            raise BrokerError("sasl")

        salted = hashlib.pbkdf2_hmac(digest, password.encode(), base64.b64decode(challenge["s"]), int(challenge["i"]))
        client_key = hmac.digest(salted, b"Client Key", digest)
        client_final = f"c=biws,r={challenge['r']}"
        transcript = f"{client_first},{server_first},{client_final}".encode()
        proof = xor(client_key, hmac.digest(hashlib.new(digest, client_key).digest(), transcript, digest))
        server_final = await self._exchange_sasl(f"{client_final},p={base64.b64encode(proof).decode()}")

        signature = hmac.digest(hmac.digest(salted, b"Server Key", digest), transcript, digest)
        if server_final != "v=" + base64.b64encode(signature).decode():
            raise BrokerError("sasl")

    async def _exchange_sasl(self, token: str) -> str:
        response = await self.request(36, 0, struct.pack("!i", len(token.encode())) + token.encode())
        code, message = response.integer(2), response.string()
        if code != 0:
            raise BrokerError("sasl", message)
        return response.take(response.integer(4)).decode(errors="replace")

    async def read_brokers(self) -> tuple[str, dict[int, Address]]:
        """The cluster's id and its live brokers, by Metadata without topics."""
        response = await self.request(3, 4, struct.pack("!i?", 0, False))
        response.integer(4)  # throttle time
        brokers = {}
        for _ in range(response.integer(4)):
            node = response.integer(4)
            brokers[node] = Address(response.string(), response.integer(4))
            response.string()  # rack
        return response.string(), brokers

    async def read_listeners(self, node: int, host: str) -> list[Address]:
        """All listeners that this broker advertises, by DescribeConfigs. Metadata names only the one that the client came through."""
        names = ["advertised.listeners", "listeners", "controller.listener.names"]
        resource = b"\x04" + kafka_string(str(node)) + struct.pack("!i", len(names)) + b"".join(map(kafka_string, names))
        response = await self.request(32, 1, struct.pack("!i", 1) + resource + b"\x00")
        response.take(10)  # throttle time, number of resources, error code
        response.string()  # error message
        response.take(1)  # resource type
        response.string()  # resource name
        configs = {}
        for _ in range(response.integer(4)):
            name = response.string()
            configs[name] = response.string()
            response.take(7)  # read-only, source, sensitive, an empty list of synonyms

        controllers = configs.get("controller.listener.names", "").upper().replace(" ", "").split(",")
        listeners = (configs.get("advertised.listeners") or configs.get("listeners", "")).split(",")
        for_clients = [listener for listener in listeners if listener.partition("://")[0].strip().upper() not in controllers]
        addresses = [Address.parse(listener.replace("://:", f"://{host}:")) for listener in for_clients]
        return [address for address in addresses if address]


class Cluster:
    """Decides where the relay may connect. It asks the cluster itself, and never takes the server's word for an address."""

    def __init__(self, options: Options) -> None:
        self._options = options
        self._id: str | None = None
        self._advertised: dict[Address, Address] = {}
        self._refreshing = asyncio.Lock()
        self._refreshed_at = float("-inf")

    async def connect(self, address: Address) -> Broker:
        asked_at = time.monotonic()
        if self._find(address) is None:
            async with self._refreshing:
                if self._find(address) is None and self._refreshed_at < asked_at:
                    await self.refresh(address)
                    self._refreshed_at = time.monotonic()
        allowed = self._find(address)
        if allowed is None:
            raise BrokerError("not-allowed")
        return await Broker.connect(allowed, self._options)

    def knows(self, address: Address) -> bool:
        return self._find(address) is not None

    def _find(self, address: Address) -> Address | None:
        allowed = [*self._options.bootstrap, *self._advertised.values()]
        if address in allowed:
            return address
        return next((candidate for candidate in allowed if candidate.canonical() == address.canonical()), None)

    async def refresh(self, wanted: Address | None = None) -> None:
        """Stopped brokers stay allowed, so that they can be reached again when they return."""
        sources = dict.fromkeys([*self._options.bootstrap, *self._advertised.values()])
        attempts = [asyncio.ensure_future(self._read_brokers(source)) for source in sources]
        brokers: dict[int, Address] = {}
        try:
            # A hung broker must not hold up the others, and a broker that has just started may not know all of them yet.
            for attempt in asyncio.as_completed(attempts):
                brokers.update(await attempt)
                if brokers and (wanted is None or self._find(wanted)):
                    return
        finally:
            for pending in attempts:
                pending.cancel()
        await asyncio.gather(*(self._read_listeners(node, address) for node, address in brokers.items()))

    async def _read_brokers(self, source: Address) -> dict[int, Address]:
        with contextlib.suppress(BrokerError, OSError, asyncio.IncompleteReadError, asyncio.TimeoutError):
            with contextlib.closing(await Broker.connect(source, self._options)) as broker:
                cluster_id, brokers = await asyncio.wait_for(broker.read_brokers(), BROKER_SECONDS)
            if cluster_id != self._id:
                # Only a bootstrap server can introduce another cluster, as when the next chapter has its own.
                if source not in self._options.bootstrap:
                    return {}
                self._id = cluster_id
                self._advertised.clear()
            for node, address in brokers.items():
                self._allow(node, address)
            return brokers
        return {}

    async def _read_listeners(self, node: int, address: Address) -> None:
        with contextlib.suppress(BrokerError, OSError, asyncio.IncompleteReadError, asyncio.TimeoutError):
            with contextlib.closing(await Broker.connect(address, self._options)) as broker:
                listeners = await asyncio.wait_for(broker.read_listeners(node, address.host), BROKER_SECONDS)
            for listener in listeners:
                self._allow(node, listener)

    def _allow(self, node: int, address: Address) -> None:
        if address.canonical() not in self._advertised:
            self._advertised[address.canonical()] = address
            show(text(f"브로커 {node}의 주소로 전달합니다: {address}", f"Forwarding to broker {node}: {address}"))
