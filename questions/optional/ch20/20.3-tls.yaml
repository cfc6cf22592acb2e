# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "20.3"
objectives:
  stores:
    ko: "키스토어와 트러스트스토어를 알맞은 곳에 설정할 수 있다."
    en: "Can put keystores and truststores where they belong."
  mutual:
    ko: "인증서로 클라이언트를 인증하고 그 프린시펄을 말할 수 있다."
    en: "Can authenticate clients by certificate, and name their principal."
  handshake:
    ko: "핸드셰이크 오류의 원인을 찾아 고칠 수 있다."
    en: "Can find and fix the cause of a failed handshake."
questions:
  - id: what-to-hand-out
    kind: single-choice
    level: understand
    objective: stores
    ask:
      ko: "사내 CA가 서명한 인증서로 브로커에 TLS를 켰습니다. 클라이언트 인증서는 요구하지 않습니다. 애플리케이션 팀에 무엇을 전달해야 하나요?"
      en: "You enable TLS on the brokers with certificates signed by the company's CA. Client certificates are not required. What do you give the application teams?"
    choices:
      - text:
          ko: "CA의 인증서"
          en: "The CA's certificate"
        correct: true
        why:
          ko: "이것을 신뢰하면 그 CA가 서명한 모든 브로커를 검증할 수 있습니다."
          en: "Trusting it lets them verify every broker that the CA has signed."
      - text:
          ko: "CA의 개인 키"
          en: "The CA's private key"
        why:
          ko: "이 키가 있으면 누구의 인증서든 만들 수 있습니다."
          en: "Whoever has this key can issue any certificate."
      - text:
          ko: "브로커의 키스토어"
          en: "A broker's keystore"
        why:
          ko: "개인 키가 들어 있어 브로커를 사칭할 수 있게 됩니다."
          en: "It holds the private key, and would let them pose as the broker."
      - text:
          ko: "브로커의 서명 요청(CSR)"
          en: "A broker's signing request"
        why:
          ko: "인증서를 발급받을 때만 쓰는 파일입니다."
          en: "That file serves only to have a certificate issued."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: data-on-disk
    kind: true-false
    level: understand
    objective: stores
    ask:
      ko: "모든 리스너에 TLS를 켜면 브로커 디스크의 세그먼트 파일도 암호화된다."
      en: "With TLS on every listener, the segment files on a broker's disk are encrypted too."
    answer: false
    why:
      "true":
        ko: "브로커는 받은 데이터를 복호화한 뒤에 기록합니다."
        en: "The broker decrypts what it receives before writing it."
      "false":
        ko: "TLS는 전송 구간만 보호합니다. 디스크는 따로 암호화해야 합니다."
        en: "TLS protects data only in transit. Disks need encryption of their own."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: demand-certificates
    kind: config
    level: apply
    objective: mutual
    ask:
      ko: "브로커의 `SSL` 리스너에 키스토어와 트러스트스토어가 설정되어 있습니다. 인증서가 없는 클라이언트의 연결을 거부하도록 `server.properties`에 추가할 한 줄을 작성하세요."
      en: "A broker's `SSL` listener has its keystore and truststore. Write the line for `server.properties` that makes it reject clients without a certificate."
    answers:
      - |
        ssl.client.auth=required
      - |
        listener.name.ssl.ssl.client.auth=required
    mistakes:
      - when: { key: "ssl.client.auth", value: "requested" }
        why:
          ko: "이 값은 인증서가 없는 클라이언트도 받아 줍니다."
          en: "This value still admits clients that have no certificate."
    accept:
      - "ssl.client.auth = required"
    reject:
      - "ssl.client.auth=requested"
      - "ssl.client.auth=true"
    solution:
      text:
        ko: "기본값 `none`은 인증서를 묻지 않고, `requested`는 묻기만 합니다. `required`여야 연결을 거부합니다."
        en: "The default, `none`, asks for no certificate, and `requested` merely asks. Only `required` rejects the connection."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: certificate-principal
    kind: single-choice
    level: analyse
    objective: mutual
    ask:
      ko: |
        클라이언트가 아래 인증서로 mTLS 연결에 성공했습니다. 프린시펄 매핑은 기본값입니다. ACL에는 어느 프린시펄을 적어야 하나요?

        ```
        Owner: CN=stock, O=Shop
        Issuer: CN=shop-ca, O=Shop
        SubjectAlternativeName [
          DNSName: stock.shop.example
        ]
        ```
      en: |
        A client connects over mTLS with this certificate. Principal mapping is at its default. Which principal must its ACLs name?

        ```
        Owner: CN=stock, O=Shop
        Issuer: CN=shop-ca, O=Shop
        SubjectAlternativeName [
          DNSName: stock.shop.example
        ]
        ```
    choices:
      - text: "`User:CN=stock,O=Shop`"
        correct: true
        why:
          ko: "기본 프린시펄은 인증서 주체의 DN 전체입니다."
          en: "By default the principal is the whole distinguished name of the subject."
      - text: "`User:stock`"
        why:
          ko: "CN만 쓰려면 매핑 규칙이 필요합니다."
          en: "Using the CN alone takes a mapping rule."
      - text: "`User:CN=shop-ca,O=Shop`"
        why:
          ko: "그것은 인증서에 서명한 CA입니다."
          en: "That is the CA that signed the certificate."
      - text: "`User:stock.shop.example`"
        why:
          ko: "SAN은 호스트 이름을 검증하는 데 씁니다."
          en: "The SAN serves to verify host names."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: refused-certificate
    kind: single-choice
    level: analyse
    objective: mutual
    ask:
      ko: |
        아래 설정의 클라이언트가 mTLS 리스너에 접속하다가 `Received fatal alert: certificate_required`로 실패합니다. 무엇을 추가해야 하나요?

        ```
        security.protocol=SSL
        ssl.truststore.type=PEM
        ssl.truststore.location=/etc/app/ca.pem
        ```
      en: |
        A client with these settings fails on an mTLS listener with `Received fatal alert: certificate_required`. What must you add?

        ```
        security.protocol=SSL
        ssl.truststore.type=PEM
        ssl.truststore.location=/etc/app/ca.pem
        ```
    choices:
      - text:
          ko: "클라이언트의 키가 든 키스토어"
          en: "A keystore with the client's key"
        correct: true
        why:
          ko: "브로커가 인증서를 요구했는데 내놓을 것이 없었습니다."
          en: "The broker asked for a certificate, and the client had none to show."
      - text:
          ko: "브로커 인증서가 든 트러스트스토어"
          en: "A truststore with the broker's certificate"
        why:
          ko: "경고를 받았다는 것은 거부한 쪽이 브로커라는 뜻입니다."
          en: "The alert was received, so it is the broker that refused."
      - text:
          ko: "이 클라이언트를 허용하는 ACL"
          en: "An ACL that allows this client's principal"
        why:
          ko: "ACL은 핸드셰이크가 끝난 뒤에 검사합니다."
          en: "ACLs are checked after the handshake."
      - text:
          ko: "SCRAM 사용자 이름과 비밀번호"
          en: "A SCRAM user name and its password"
        why:
          ko: "이 프로토콜에는 SASL 로그인이 없습니다."
          en: "This protocol has no SASL login."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: three-handshakes
    kind: matching
    level: analyse
    objective: handshake
    ask:
      ko: "Java 클라이언트가 `SSL handshake failed`로 실패합니다. `Caused by`의 메시지를 원인과 연결하세요."
      en: "Java clients fail with `SSL handshake failed`. Match each message under `Caused by` to its cause."
    pairs:
      - left: "`PKIX path building failed`"
        right:
          ko: "인증서를 발급한 CA를 클라이언트가 신뢰하지 않는다."
          en: "The client does not trust the signing CA."
        why:
          ko: "신뢰하는 인증서까지 이어지는 체인을 만들지 못했습니다."
          en: "No chain leads to a certificate that it trusts."
      - left: "`validity check failed`"
        right:
          ko: "브로커의 인증서가 만료되었다."
          en: "The broker's certificate has expired."
        why:
          ko: "체인은 맞지만 날짜가 유효 기간 밖입니다."
          en: "The chain is fine, but the date is outside its lifetime."
      - left: "`No subject alternative names matching`"
        right:
          ko: "접속한 주소가 인증서에 없다."
          en: "The address connected to is not in the certificate."
        why:
          ko: "호스트 이름 검증에 실패했습니다."
          en: "Host name verification failed."
    extra:
      - ko: "키스토어의 비밀번호가 틀렸다."
        en: "The keystore's password is wrong."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: second-connection
    kind: single-choice
    level: analyse
    objective: handshake
    ask:
      ko: |
        브로커의 설정과 인증서가 아래와 같습니다. 클라이언트는 `kafka.shop.example:9093`으로 부트스트랩에 성공한 뒤 핸드셰이크에 실패합니다. 검증을 약화하지 않는 해결책은 무엇인가요?

        ```
        advertised.listeners=SSL://10.0.1.5:9093

        SubjectAlternativeName [
          DNSName: kafka.shop.example
        ]
        ```
      en: |
        A broker has this setting and certificate. A client bootstraps from `kafka.shop.example:9093`, and then fails a handshake. What fixes this without weakening verification?

        ```
        advertised.listeners=SSL://10.0.1.5:9093

        SubjectAlternativeName [
          DNSName: kafka.shop.example
        ]
        ```
    choices:
      - text:
          ko: "브로커가 알려 주는 주소를 DNS 이름으로 바꾼다."
          en: "Advertise the DNS name."
        correct: true
        why:
          ko: "부트스트랩 뒤에는 브로커가 알려 준 주소로 접속하므로 그 주소가 SAN에 있어야 합니다."
          en: "After bootstrapping, clients use the advertised address, so that must be in the SAN."
      - text:
          ko: "부트스트랩 주소를 IP로 바꾼다."
          en: "Bootstrap from the IP address instead."
        why:
          ko: "그러면 첫 연결부터 실패합니다."
          en: "Then the very first connection fails."
      - text:
          ko: "트러스트스토어에 브로커 인증서를 넣는다."
          en: "Add the broker's certificate to the truststore."
        why:
          ko: "신뢰하는 인증서라도 주소가 맞아야 합니다."
          en: "Even a trusted certificate must match the address."
      - text:
          ko: "클라이언트의 호스트 이름 검증을 끈다."
          en: "Turn off the client's check of the host name."
        why:
          ko: "그러면 같은 CA의 인증서를 가진 누구나 브로커를 사칭할 수 있습니다."
          en: "Then anybody with a certificate from that CA could pose as the broker."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/

  - id: renewed-certificate
    kind: single-choice
    level: apply
    objective: stores
    ask:
      ko: "만료가 다가온 브로커 인증서를 같은 CA에서 같은 이름으로 다시 발급받았습니다. 클라이언트는 그 CA를 신뢰합니다. 교체할 파일은 무엇인가요?"
      en: "A broker's certificate is about to expire, and the same CA issues a new one for the same names. Clients trust that CA. What must be replaced?"
    choices:
      - text:
          ko: "그 브로커가 사용하는 키스토어"
          en: "The keystore of that broker"
        correct: true
        why:
          ko: "CA가 같으므로 상대방은 새 인증서도 그대로 신뢰합니다."
          en: "The CA is the same, so its peers trust the new certificate as it is."
      - text:
          ko: "그 브로커의 트러스트스토어"
          en: "That broker's truststore"
        why:
          ko: "여기에는 상대방을 검증할 CA가 들어 있습니다."
          en: "That holds the CAs with which it verifies others."
      - text:
          ko: "모든 클라이언트의 키스토어"
          en: "Every client's keystore"
        why:
          ko: "여기에는 클라이언트 자신의 키가 들어 있습니다."
          en: "That holds the client's own key."
      - text:
          ko: "모든 클라이언트의 트러스트스토어"
          en: "Every client's truststore"
        why:
          ko: "신뢰하는 CA는 바뀌지 않았습니다."
          en: "The CA that they trust has not changed."
    source: https://kafka.apache.org/43/security/encryption-and-authentication-using-ssl/
