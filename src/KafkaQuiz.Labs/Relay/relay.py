"""The KafkaQuiz relay: lets a KafkaQuiz server grade a Kafka cluster that it cannot reach.

It opens one outbound WebSocket and carries the server's Kafka connections to the cluster. It connects only to the bootstrap servers
that you give and to the addresses that this cluster advertises. Passwords and keys stay on this computer, and nothing is installed.
It needs Python 3.9 and only the standard library.
"""

from __future__ import annotations

import argparse
import asyncio
import base64
import contextlib
import getpass
import hashlib
import hmac
import io
import os
import random
import re
import socket
import ssl
import struct
import sys
import time
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit

from network import NETWORK_ERRORS, ConnectError, WebSocket, open_socket, xor

# The server fills in "url", "token" and "language".
SETTINGS: dict[str, str] = {}

CONNECT_SECONDS = 15
BROKER_SECONDS = 3
# The server sends a ping every 10 seconds.
SILENCE_SECONDS = 35
MAX_RETRY_SECONDS = 10
MAX_BOOTSTRAP_SERVERS = 10
MAX_CONNECTIONS = 100
MAX_RESPONSE_BYTES = 1024 * 1024
MAX_UNSENT_BYTES = 16 * 1024 * 1024
CHUNK_BYTES = 32 * 1024

# A frame is its kind, the number of its connection, the payload's length and the payload. RelayFrame.cs has the same list.
OPEN, OPENED, FAILED, DATA, CLOSE, PING, PONG, PRINT, EXIT = range(1, 10)
FRAME_HEADER = struct.Struct("!BII")

MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"]


def text(korean: str, english: str) -> str:
    return english if SETTINGS.get("language") == "en" else korean


def show(line: str) -> None:
    """Names come from the cluster and the server, so control characters must not reach the terminal."""
    print(re.sub(r"[\x00-\x09\x0b-\x1f\x7f-\x9f]", "?", line), flush=True)


class FatalError(Exception):
    """Ends the relay with a message."""


class BrokerError(Exception):
    """A failed connection to a broker. The server turns the reason into advice."""

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(detail)
        self.reason = reason


class Address(NamedTuple):
    host: str
    port: int

    @staticmethod
    def parse(value: str) -> Address | None:
        match = re.fullmatch(r"(?:\w+://)?(?:\[([0-9A-Fa-f:.]+)\]|([A-Za-z0-9_.-]+)):([0-9]{1,5})/?", value.strip())
        return Address(match[1] or match[2], int(match[3])) if match and 0 < int(match[3]) < 65536 else None

    def canonical(self) -> Address:
        host = self.host.lower()
        return Address("localhost" if host in ("127.0.0.1", "::1") else host, self.port)

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


@dataclass
class Options:
    bootstrap: list[Address]
    tls: ssl.SSLContext | None
    mechanism: str | None
    user: str
    password: str


# ---- The command line ----


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="curl … | python3 -",
        description=text("내 Kafka를 KafkaQuiz 실습에 연결합니다.", "Connects your Kafka to a KafkaQuiz lab."),
    )
    add = parser.add_argument
    add("--bootstrap-server", "--bootstrap-servers", default="localhost:9092", metavar="HOST:PORT,...", help="localhost:9092")
    add("--command-config", metavar="FILE", help=text("Kafka 도구에 쓰는 접속 설정 파일", "the properties file that you give Kafka's tools"))
    add("--tls", action="store_true", help=text("TLS로 접속", "connect with TLS"))
    add("--ca-file", metavar="PEM", help=text("사설 CA 인증서", "the certificate of a private CA"))
    add("--cert-file", metavar="PEM", help=text("클라이언트 인증서", "a client certificate"))
    add("--key-file", metavar="PEM", help=text("클라이언트 인증서의 키", "the client certificate's key"))
    add("--sasl-mechanism", type=str.upper, choices=MECHANISMS)
    add("--sasl-user", metavar="NAME", help=text("비밀번호는 KAFKA_PASSWORD가 없으면 묻습니다", "asks for the password, unless KAFKA_PASSWORD is set"))
    return parser.parse_args()


def read_properties(path: str) -> dict[str, str]:
    try:
        with open(os.path.expanduser(path), encoding="utf-8-sig", errors="replace") as file:
            content = re.sub(r"\\\n\s*", " ", file.read())
    except OSError as error:
        raise FatalError(text(f"{path} 파일을 읽을 수 없습니다: {error.strerror}", f"Cannot read {path}: {error.strerror}")) from error
    entries = re.findall(r"^[ \t]*([\w.]+)[ \t]*[=:][ \t]*(.*?)[ \t]*$", content, re.MULTILINE)
    return dict(entries)


def jaas_option(properties: dict[str, str], name: str) -> str | None:
    match = re.search(rf"""\b{name}\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s;]+))""", properties.get("sasl.jaas.config", ""))
    return (match[1] or match[2] or match[3]) if match else properties.get(f"sasl.{name}")


def create_tls(arguments: argparse.Namespace, properties: dict[str, str]) -> ssl.SSLContext | None:
    uses_tls = properties.get("security.protocol", "").upper().endswith("SSL")
    if not (uses_tls or arguments.tls or arguments.ca_file or arguments.cert_file):
        return None
    ca_file = arguments.ca_file or properties.get("ssl.ca.location") or properties.get("ssl.truststore.location")
    cert_file = arguments.cert_file or properties.get("ssl.certificate.location") or properties.get("ssl.keystore.location")
    try:
        context = ssl.create_default_context(cafile=ca_file)
        if cert_file:
            context.load_cert_chain(cert_file, arguments.key_file or properties.get("ssl.key.location"))
    except OSError as error:
        raise FatalError(
            text(
                f"인증서를 읽을 수 없습니다({error}). PEM 파일이어야 합니다. JKS나 PKCS12는 keytool -exportcert -rfc로 내보내세요.",
                f"Cannot read the certificate ({error}). It must be a PEM file; export JKS or PKCS12 with keytool -exportcert -rfc.",
            )
        ) from error
    # An empty value is how Kafka's clients turn the check off, and many course clusters depend on it.
    context.check_hostname = properties.get("ssl.endpoint.identification.algorithm", "https").lower() not in ("", "none")
    return context


def read_options() -> Options:
    arguments = parse_arguments()
    properties = read_properties(arguments.command_config) if arguments.command_config else {}

    bootstrap = []
    for entry in arguments.bootstrap_server.replace(",", " ").split() or [""]:
        address = Address.parse(entry)
        if address is None:
            raise FatalError(
                text(
                    f"올바른 주소가 아닙니다: '{entry}'. localhost:9092처럼 호스트:포트 형식으로 적으세요.",
                    f"'{entry}' is not a valid address. Use host:port, such as localhost:9092.",
                )
            )
        bootstrap.append(address)

    uses_sasl = properties.get("security.protocol", "").upper().startswith("SASL")
    mechanism = arguments.sasl_mechanism or (properties.get("sasl.mechanism", "PLAIN").upper() if uses_sasl else None)
    mechanism = mechanism or ("PLAIN" if arguments.sasl_user else None)
    user = password = ""
    if mechanism:
        user = arguments.sasl_user or jaas_option(properties, "username") or ""
        if mechanism not in MECHANISMS or not user:
            known = ", ".join(MECHANISMS)
            raise FatalError(
                text(f"SASL에는 인증 방식({known})과 --sasl-user가 필요합니다.", f"SASL needs --sasl-user and one of the mechanisms {known}.")
            )
        password = jaas_option(properties, "password") or os.environ.get("KAFKA_PASSWORD") or ask_password(user)
    return Options(bootstrap[:MAX_BOOTSTRAP_SERVERS], create_tls(arguments, properties), mechanism, user, password)


def ask_password(user: str) -> str:
    try:
        return getpass.getpass(text(f"{user}의 Kafka 비밀번호: ", f"Kafka password of {user}: "))
    except EOFError as error:
        raise FatalError(text("비밀번호를 KAFKA_PASSWORD에 넣으세요.", "Put the password in KAFKA_PASSWORD.")) from error


# ---- Kafka ----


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
        try:
            return await asyncio.wait_for(Broker._connect(address, options), BROKER_SECONDS)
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
    async def _connect(address: Address, options: Options) -> Broker:
        connection = await open_socket(address.host, address.port)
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


# ---- The relay ----


class Session:
    """Carries the server's Kafka connections for as long as one WebSocket lasts."""

    def __init__(self, websocket: WebSocket, cluster: Cluster) -> None:
        self._websocket = websocket
        self._cluster = cluster
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._brokers: dict[int, Broker] = {}
        self._reported: set[str] = set()

    async def run(self) -> str:
        """Returns the server's last words if it ends the relay, and raises if the connection breaks."""
        try:
            while True:
                kind, number, length = FRAME_HEADER.unpack(await self._websocket.read(FRAME_HEADER.size, SILENCE_SECONDS))
                payload = await self._websocket.read(length, SILENCE_SECONDS)
                if kind == EXIT:
                    return payload.decode(errors="replace")
                self._handle(kind, number, payload)
        finally:
            self._websocket.close()
            for task in self._tasks.values():
                task.cancel()

    def _handle(self, kind: int, number: int, payload: bytes) -> None:
        if kind == OPEN:
            self._open(number, Address.parse(payload.decode(errors="replace")))
        elif kind == DATA and number in self._brokers:
            writer = self._brokers[number].writer
            if not writer.is_closing():
                writer.write(payload)
            # A hung broker reads nothing. Waiting for it would hold up all other connections.
            if writer.transport.get_write_buffer_size() > MAX_UNSENT_BYTES:
                writer.transport.abort()
        elif kind == CLOSE and number in self._tasks:
            self._tasks[number].cancel()
        elif kind == PING:
            self._send(PONG, number)
        elif kind == PRINT:
            show(payload.decode(errors="replace"))

    def _open(self, number: int, address: Address | None) -> None:
        if address is None or len(self._tasks) >= MAX_CONNECTIONS:
            self._send(FAILED, number, b"unknown-host" if address is None else b"unreachable")
            return
        self._tasks[number] = asyncio.ensure_future(self._forward(number, address))
        self._tasks[number].add_done_callback(lambda _: self._tasks.pop(number, None))

    def _send(self, kind: int, number: int, payload: bytes = b"") -> None:
        self._websocket.write(FRAME_HEADER.pack(kind, number, len(payload)) + payload)

    async def _forward(self, number: int, address: Address) -> None:
        try:
            broker = await self._cluster.connect(address)
        except BrokerError as error:
            self._report(address, error)
            self._send(FAILED, number, error.reason.encode())
            return

        self._brokers[number] = broker
        self._send(OPENED, number)
        try:
            with contextlib.suppress(OSError):
                while data := await broker.reader.read(CHUNK_BYTES):
                    self._send(DATA, number, data)
                    await self._websocket.drain()
            self._send(CLOSE, number)
        finally:
            del self._brokers[number]
            broker.close()

    def _report(self, address: Address, error: BrokerError) -> None:
        """Prints, once, what only this computer knows. The server explains all other failures."""
        if error.reason == "not-allowed":
            line = text(f"이 클러스터의 주소가 아니므로 전달하지 않습니다: {address}", f"Not forwarded, because this cluster does not advertise it: {address}")
        elif str(error):
            line = f"{address}: {error.reason.upper()}: {error}"
        else:
            return
        if line not in self._reported:
            self._reported.add(line)
            show(line)


def explain_permanent(error: ConnectError) -> str | None:
    """None if trying again may help."""
    blocked = text(
        f"프록시나 웹 필터가 WebSocket 연결을 막았습니다({error}). 관리자에게 문의하거나 연습 클러스터를 쓰세요.",
        f"A proxy or web filter blocks the WebSocket ({error}). Ask its administrator, or use a practice cluster.",
    )
    return {
        "certificate.python": text(
            f"서버의 인증서를 신뢰할 수 없습니다({error}). 사내 CA라면 SSL_CERT_FILE에 그 인증서 파일을 지정하세요.",
            f"The server's certificate is not trusted ({error}). For a company's CA, set SSL_CERT_FILE to its file.",
        ),
        "certificate.invalid": text(
            f"서버의 인증서가 유효하지 않습니다({error}). 이 컴퓨터의 시계를 확인하고, 맞다면 서버 관리자에게 알리세요.",
            f"The server's certificate is not valid ({error}). Check this computer's clock, then tell the server's administrator.",
        ),
        "proxy.invalid": text(
            "프록시 주소를 쓸 수 없습니다. HTTPS_PROXY를 http://호스트:포트 형식으로 지정하세요.",
            "The proxy's address cannot be used. Set HTTPS_PROXY to http://HOST:PORT.",
        ),
        "407": text(
            "프록시에 인증해야 합니다. HTTPS_PROXY를 http://사용자:비밀번호@호스트:포트 형식으로 지정하세요.",
            "The proxy needs credentials. Set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT.",
        ),
        "filter": blocked,
        "426": blocked,
        "410": text(
            "이 릴레이는 만료되었거나 연결이 해제되었습니다. 실습 화면에서 새 명령을 복사하세요.",
            "This relay has expired or was disconnected. Copy a new command from the lab's page.",
        ),
    }.get(error.cause)


def describe_temporary(error: Exception) -> str:
    if isinstance(error, ConnectError) and error.cause == "proxy.unreachable":
        return text(f"프록시에 연결할 수 없음: {error}", f"cannot reach the proxy: {error}")
    if isinstance(error, ConnectError) and error.cause == "proxy.refused":
        return text(f"프록시의 응답: {error}", f"the proxy answered {error}")
    if isinstance(error, EOFError):
        return text("서버가 연결을 닫았습니다", "the server closed the connection")
    return str(error) if isinstance(error, OSError) and str(error) else text("응답 없음", "no response")


async def relay(options: Options) -> None:
    servers = ",".join(map(str, options.bootstrap))
    address = f"{SETTINGS['url']}?{urlencode({'bootstrap': servers})}"
    show(text(f"부트스트랩 서버로 전달합니다: {servers}", f"Forwarding to the bootstrap servers: {servers}"))
    cluster = Cluster(options)
    await cluster.refresh()

    pause = 0.5
    reported = ""
    while True:
        began = time.monotonic()
        try:
            connecting = WebSocket.connect(address, "kafkaquiz-relay", f"KafkaQuiz-Relay {SETTINGS['token']}", SETTINGS["language"])
            websocket = await asyncio.wait_for(connecting, CONNECT_SECONDS)
            reported = ""
            site = urlsplit(address).netloc
            show(text(f"{site}에 연결했습니다. 이 창은 그대로 두세요. 끝내려면 Ctrl+C.", f"Connected to {site}. Leave this running; Ctrl+C ends it."))
            show(await Session(websocket, cluster).run())
            return
        except NETWORK_ERRORS as error:
            if isinstance(error, ConnectError) and (message := explain_permanent(error)):
                raise FatalError(message) from error
            reason = describe_temporary(error)
            if reason != reported:
                reported = reason
                show(text(f"서버와 연결되어 있지 않습니다({reason}). 다시 시도합니다.", f"Not connected to the server ({reason}). Trying again."))
        pause = 0.5 if time.monotonic() - began > 2 * CONNECT_SECONDS else min(pause * 2, MAX_RETRY_SECONDS)
        # After a restart of the server, a whole class must not return in the same moment.
        await asyncio.sleep(pause * random.SystemRandom().uniform(0.5, 1))


def main() -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="replace")
    try:
        if sys.hexversion < 0x03090000:
            raise FatalError(text("Python 3.9 이상이 필요합니다.", "This needs Python 3.9 or later."))
        asyncio.run(relay(read_options()))
    except FatalError as error:
        print(error, file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        show(text("\n릴레이를 종료했습니다. 점수는 그대로입니다.", "\nThe relay has stopped. Your points are kept."))
    return 0


if __name__ == "__main__":
    sys.exit(main())
