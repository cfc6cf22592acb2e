# 프록시와 TLS를 거쳐 실습 서버로 WebSocket을 엽니다. 고칠 필요가 없습니다.
# Opens a WebSocket to the lab's server, through a proxy and TLS. The Python starter and the relay share it. You need not change it.
from __future__ import annotations

import asyncio
import base64
import contextlib
import functools
import os
import socket
import ssl
import struct
import urllib.request
import zlib
from urllib.parse import SplitResult, unquote, urlsplit

# What opening or using a WebSocket can raise.
NETWORK_ERRORS = (OSError, EOFError, asyncio.TimeoutError, asyncio.LimitOverrunError, zlib.error)

MAX_HEAD_BYTES = 32 * 1024
NEXT_ADDRESS_SECONDS = 0.25

# OpenSSL's codes for a chain that ends at no trusted CA. Trusting another CA does not help with any other code.
UNKNOWN_ISSUER_CODES = (2, 18, 19, 20, 21)


class ConnectError(OSError):
    """A WebSocket that did not open, for a known cause: an HTTP status, or a name such as "filter"."""

    def __init__(self, cause: str, detail: str) -> None:
        super().__init__(detail)
        self.cause = cause


def xor(data: bytes, key: bytes) -> bytes:
    return (int.from_bytes(data, "big") ^ int.from_bytes(key[: len(data)], "big")).to_bytes(len(data), "big")


async def open_socket(host: str, port: int) -> socket.socket:
    """Tries each IP address of the name. Unlike asyncio's own loop, it keeps the kind of error when all of them fail.

    The attempts overlap (RFC 8305). Windows takes two seconds to refuse each, and their sum would look like a server that hangs.
    """
    candidates = await asyncio.get_running_loop().getaddrinfo(host, port, type=socket.SOCK_STREAM)
    # Docker often publishes a port on IPv4 only.
    waiting = sorted(candidates, key=lambda candidate: candidate[0] != socket.AF_INET)
    attempts: list[asyncio.Task[socket.socket]] = []
    pending: set[asyncio.Task[socket.socket]] = set()
    winner = None
    try:
        while winner is None and (waiting or pending):
            if waiting:
                family, _, _, _, endpoint = waiting.pop(0)
                attempts.append(asyncio.create_task(connect_socket(family, endpoint)))
                pending.add(attempts[-1])
            timeout = NEXT_ADDRESS_SECONDS if waiting else None
            _, pending = await asyncio.wait(pending, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
            winner = next(filter(has_connected, attempts), None)
        return (winner or attempts[0]).result()
    finally:
        for attempt in attempts:
            if attempt is not winner and has_connected(attempt):
                attempt.result().close()
            attempt.cancel()


def has_connected(attempt: asyncio.Task[socket.socket]) -> bool:
    return attempt.done() and not attempt.cancelled() and attempt.exception() is None


async def connect_socket(family: int, endpoint: tuple) -> socket.socket:
    with contextlib.ExitStack() as cleanup:
        connection = cleanup.enter_context(socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP))
        connection.setblocking(False)
        await asyncio.get_running_loop().sock_connect(connection, endpoint)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        cleanup.pop_all()
        return connection


def find_proxy(url: SplitResult) -> SplitResult | None:
    """HTTPS_PROXY for an https address, or else HTTP_PROXY; then ALL_PROXY. NO_PROXY lists the exceptions."""
    proxies = urllib.request.getproxies()
    proxy = proxies.get(url.scheme) or proxies.get("all")
    if not proxy or url.hostname in ("localhost", "127.0.0.1", "::1") or urllib.request.proxy_bypass(url.netloc):
        return None
    with contextlib.suppress(ValueError):
        parsed = urlsplit(proxy if "://" in proxy else "http://" + proxy)
        if parsed.scheme == "http" and parsed.hostname and parsed.port != 0:
            return parsed
    # The value may hold a password, so it is not repeated.
    raise ConnectError("proxy.invalid", "")


async def open_proxy_tunnel(proxy: SplitResult, host: str, port: int, user_agent: str) -> socket.socket:
    server = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    request = f"CONNECT {server} HTTP/1.1\r\nHost: {server}\r\nUser-Agent: {user_agent}\r\n"
    if proxy.username:
        credentials = f"{unquote(proxy.username)}:{unquote(proxy.password or '')}"
        request += f"Proxy-Authorization: Basic {base64.b64encode(credentials.encode()).decode()}\r\n"
    try:
        connection = await open_socket(proxy.hostname or "", proxy.port or 80)
    except OSError as error:
        raise ConnectError("proxy.unreachable", str(error)) from error

    loop = asyncio.get_running_loop()
    with contextlib.ExitStack() as cleanup:
        cleanup.enter_context(connection)
        await loop.sock_sendall(connection, f"{request}\r\n".encode())
        head = b""
        while b"\r\n\r\n" not in head and len(head) < MAX_HEAD_BYTES and (chunk := await loop.sock_recv(connection, 4096)):
            head += chunk
        status = head[9:12].decode("latin-1")
        if status != "200":
            raise ConnectError({"403": "filter", "407": "407"}.get(status, "proxy.refused"), f"HTTP {status}")
        cleanup.pop_all()
        return connection


def create_tls_context(ca_file: str | None = None) -> ssl.SSLContext:
    """Verifies the chain, the dates and the host name, as curl and Kafka's clients do."""
    context = ssl.create_default_context(cafile=ca_file)
    # Since 3.13, Python also demands extensions that a CA from a plain `openssl req -x509` lacks, such as its key usage.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


@functools.lru_cache(maxsize=None)
def trusted_certificates() -> ssl.SSLContext:
    """Loading them takes long enough to hold up the other connections."""
    return create_tls_context()


async def open_streams(url: SplitResult, user_agent: str) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    tls = trusted_certificates() if url.scheme == "https" else None
    host, port = url.hostname or "", url.port or (443 if tls else 80)
    proxy = find_proxy(url)
    route = await (open_proxy_tunnel(proxy, host, port, user_agent) if proxy else open_socket(host, port))
    try:
        return await asyncio.open_connection(sock=route, ssl=tls, server_hostname=host if tls else None)
    except ssl.SSLCertVerificationError as error:
        cause = "certificate.python" if error.verify_code in UNKNOWN_ISSUER_CODES else "certificate.invalid"
        raise ConnectError(cause, error.verify_message) from error


class WebSocket:
    """The part of RFC 6455 that carries a stream of bytes, with RFC 7692's compression. The standard library has no client."""

    CONTINUATION, BINARY, CLOSE, PING, PONG = 0, 2, 8, 9, 10
    FINAL, COMPRESSED = 0x80, 0x40
    DEFLATE_TAIL = b"\x00\x00\xff\xff"

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, compresses: bool) -> None:
        self._reader = reader
        self._writer = writer
        self._compresses = compresses
        # A grader asks the same questions twice a second, so nearly every response repeats an earlier one.
        self._deflater = zlib.compressobj(wbits=-15)
        self._inflater = zlib.decompressobj(wbits=-15)
        self._is_message_compressed = False
        self._received = bytearray()
        self._draining = asyncio.Lock()

    @staticmethod
    async def connect(address: str, user_agent: str, authorization: str, language: str) -> WebSocket:
        url = urlsplit(address)
        reader, writer = await open_streams(url, user_agent)
        request = [
            f"GET {url.path}{'?' if url.query else ''}{url.query} HTTP/1.1",
            f"Host: {url.netloc}",
            f"User-Agent: {user_agent}",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}",
            "Sec-WebSocket-Extensions: permessage-deflate",
            f"Authorization: {authorization}",
            f"Accept-Language: {language}",
        ]
        with contextlib.ExitStack() as cleanup:
            cleanup.callback(writer.transport.abort)
            writer.write(("\r\n".join(request) + "\r\n\r\n").encode())
            head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").lower()
            status = head[9:12]
            if status != "101":
                # Only the lab's server sends this header, so a 403 without it is somebody else's.
                is_filtered = status == "403" and "\r\nkafkaquiz-tunnel:" not in head
                raise ConnectError("filter" if is_filtered else status, f"HTTP {status}")
            cleanup.pop_all()
        return WebSocket(reader, writer, "permessage-deflate" in head)

    def close(self) -> None:
        self._writer.transport.abort()

    def finish(self) -> None:
        """Asks the server to close, after it has read all that was written."""
        self._send(self.CLOSE, b"")

    def write(self, data: bytes) -> None:
        if self._compresses:
            deflated = self._deflater.compress(data) + self._deflater.flush(zlib.Z_SYNC_FLUSH)
            self._send(self.BINARY | self.COMPRESSED, deflated[: -len(self.DEFLATE_TAIL)])
        else:
            self._send(self.BINARY, data)

    async def drain(self) -> None:
        # Before Python 3.10, only one task may wait at a time.
        async with self._draining:
            await self._writer.drain()

    async def read(self, count: int, silence_seconds: float) -> bytes:
        while len(self._received) < count:
            await asyncio.wait_for(self._receive(), silence_seconds)
        return self._take(count)

    async def read_available(self) -> bytes:
        while not self._received:
            await self._receive()
        return self._take(len(self._received))

    def _take(self, count: int) -> bytes:
        data = bytes(self._received[:count])
        del self._received[:count]
        return data

    def _send(self, flags: int, data: bytes) -> None:
        if self._writer.is_closing():
            return
        length = bytes([0x80 | len(data)]) if len(data) < 126 else struct.pack("!BH", 0x80 | 126, len(data))
        mask = os.urandom(4)
        self._writer.write(bytes([self.FINAL | flags]) + length + mask + xor(data, mask * (len(data) // 4 + 1)))

    async def _receive(self) -> None:
        flags, length = await self._reader.readexactly(2)
        if length >= 126:
            length = int.from_bytes(await self._reader.readexactly(2 if length == 126 else 8), "big")
        data = await self._reader.readexactly(length)
        opcode = flags & 0x0F
        if opcode == self.CLOSE:
            raise EOFError
        if opcode == self.PING:
            self._send(self.PONG, data)
        if opcode == self.BINARY:
            self._is_message_compressed = bool(flags & self.COMPRESSED)
        if opcode in (self.BINARY, self.CONTINUATION):
            tail = self.DEFLATE_TAIL if flags & self.FINAL else b""
            self._received += self._inflater.decompress(data + tail) if self._is_message_compressed else data


async def carry(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, broker: WebSocket) -> None:
    """Copies both ways between a Kafka client and its WebSocket. It ends with one of NETWORK_ERRORS."""
    writer.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    upload = asyncio.ensure_future(_upload(reader, broker))
    try:
        await _download(broker, writer)
    finally:
        upload.cancel()


async def _upload(reader: asyncio.StreamReader, broker: WebSocket) -> None:
    with contextlib.suppress(OSError):
        while data := await reader.read(16_384):
            broker.write(data)
            await broker.drain()
    broker.finish()


async def _download(broker: WebSocket, writer: asyncio.StreamWriter) -> None:
    """Goes on until the server closes, so that what a client sent just before it left still reaches the broker."""
    while True:
        data = await broker.read_available()
        if not writer.is_closing():
            writer.write(data)
            with contextlib.suppress(OSError):
                await writer.drain()
