"""Explains why a WebSocket to the KafkaQuiz server did not open."""

from __future__ import annotations

from messages import text
from network import ConnectError


def explain_permanent(error: ConnectError) -> str | None:
    """None if trying again may help."""
    blocked = text(
        f"프록시나 웹 필터가 WebSocket 연결을 막았습니다({error}). 관리자에게 문의하거나 브라우저에서 연습 클러스터를 쓰세요.",
        f"A proxy or web filter blocks the WebSocket ({error}). Ask its administrator, or use a practice cluster in the browser.",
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
