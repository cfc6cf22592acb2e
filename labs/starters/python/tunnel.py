# 실습 서버에 접속해 새 실행을 준비하고 채점 결과를 출력합니다. 고칠 필요가 없습니다.
# Connects to the lab's server, prepares a new run and prints its verdict. You need not change it.
import atexit
import base64
import contextlib
import os
import random
import select
import socket
import ssl
import struct
import sys
import threading
from urllib.parse import urlsplit

PORTS = 6  # One for bootstrapping, and one for each broker.
CONNECT_SECONDS = 8
SILENCE_SECONDS = 30  # The server sends a line every few seconds.
NO_VERDICT = 2
BINARY, CLOSE, PING, PONG = 2, 8, 9, 10


class Refused(OSError):
    def __init__(self, status):
        super().__init__(f"HTTP {status}")
        self.status = status


class WebSocket:
    """The part of RFC 6455 that carries a stream of bytes. Python's standard library has no client."""

    def __init__(self, settings, suffix):
        url = urlsplit(settings["url"])
        is_secure = url.scheme == "https"
        self.socket = socket.create_connection((url.hostname, url.port or (443 if is_secure else 80)), CONNECT_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if is_secure:
            self.socket = ssl.create_default_context().wrap_socket(self.socket, server_hostname=url.hostname)
        request = [
            f"GET {url.path}{suffix} HTTP/1.1",
            f"Host: {url.netloc}",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}",
            f"Authorization: KafkaQuiz-Lab {settings['password']}",
            f"Accept-Language: {settings['language']}",
        ]
        self.socket.sendall(("\r\n".join(request) + "\r\n\r\n").encode())
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            head += self._read(1)
        status = head[9:12].decode("ascii", "replace")
        if status != "101":
            self.socket.close()
            raise Refused(status)
        self.socket.settimeout(None)

    def relay(self, client):
        """Copies bytes in both directions until the server closes. One thread does both, because a TLS socket is not thread-safe."""
        sources = [client, self.socket]
        with client, self.socket, contextlib.suppress(OSError):
            while True:
                has_decrypted_bytes = isinstance(self.socket, ssl.SSLSocket) and self.socket.pending()
                ready = [self.socket] if has_decrypted_bytes else select.select(sources, [], [])[0]
                if client in ready:
                    data = client.recv(16_384)
                    self._send(BINARY if data else CLOSE, data)
                    if not data:
                        sources.remove(client)
                if self.socket in ready:
                    opcode, data = self._receive()
                    if opcode == CLOSE:
                        return
                    if opcode == PING:
                        self._send(PONG, data)
                    elif opcode != PONG:
                        client.sendall(data)

    def _send(self, opcode, data):
        length = bytes([0x80 | len(data)]) if len(data) < 126 else struct.pack("!BH", 0x80 | 126, len(data))
        mask = os.urandom(4)
        masked = bytes(byte ^ mask[index % 4] for index, byte in enumerate(data))
        self.socket.sendall(bytes([0x80 | opcode]) + length + mask + masked)

    def _receive(self):
        first, length = self._read(2)
        if length >= 126:
            length = int.from_bytes(self._read(2 if length == 126 else 8), "big")
        return first & 0x0F, self._read(length)

    def _read(self, count):
        data = b""
        while len(data) < count:
            chunk = self.socket.recv(count - len(data))
            if not chunk:
                raise ConnectionError("connection closed")
            data += chunk
        return data


def start_run(settings):
    """Returns bootstrap.servers once the run is ready. The process exits when the verdict has been printed."""
    if hasattr(sys.stdout, "reconfigure"):
        sys.stdout.reconfigure(errors="replace", line_buffering=True)
    try:
        websocket = WebSocket(settings, "/run")
    except OSError as error:
        status = error.status if isinstance(error, Refused) else ""
        _fail(settings.get(f"error.{status}") or f"{settings['error.unreachable']} ({error})")

    control, far_end = socket.socketpair()
    control.settimeout(SILENCE_SECONDS)
    ready = threading.Event()
    _in_background(websocket.relay, far_end)
    follower = _in_background(_follow, settings, control, ready)
    ready.wait()

    @atexit.register
    def wait_for_verdict():
        with contextlib.suppress(OSError):
            control.sendall(b"exited\n")
        follower.join()

    listeners = _listen()
    bootstrap = f"127.0.0.1:{listeners[0].getsockname()[1]}"
    for index, listener in enumerate(listeners):
        _in_background(_accept, settings, listener, f"?bootstrap={bootstrap}&index={index}")
    return bootstrap


def _follow(settings, control, ready):
    with contextlib.suppress(OSError):
        for line in control.makefile(encoding="utf-8"):
            command, _, text = line.rstrip("\n").partition(" ")
            if command == "print":
                print(text + "\n", end="", flush=True)
            elif command == "start":
                ready.set()
            elif command == "exit":
                os._exit(int(text))
    _fail(settings["error.lost"])


def _listen():
    """Finds consecutive free ports."""
    for attempts_left in reversed(range(50)):
        first = random.SystemRandom().randrange(20_000, 30_000)
        try:
            return [socket.create_server(("127.0.0.1", first + index)) for index in range(PORTS)]
        except OSError:
            if not attempts_left:
                raise


def _accept(settings, listener, query):
    while True:
        client, _ = listener.accept()
        _in_background(_serve, settings, client, query)


def _serve(settings, client, query):
    # The server refuses a connection to a stopped broker. Kafka clients reconnect by themselves.
    with client, contextlib.suppress(OSError):
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        WebSocket(settings, query).relay(client)


def _in_background(function, *arguments):
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


def _fail(message):
    print(message, file=sys.stderr, flush=True)
    os._exit(NO_VERDICT)
