// 멈춘 브로커를 연결 오류로 알리는 SASL/PLAIN입니다. KafkaJS의 기본 구현을 쓰면 게이트웨이에서 send()가 레코드를 잃을 수 있습니다.
// SASL/PLAIN that reports a stopped broker as a connection error. With KafkaJS's own, send() can lose records at the gateway.
function retriablePlain(username, password) {
  const token = Buffer.from(`size${username}\0${username}\0${password}`);
  token.writeInt32BE(token.length - 4);
  return ({ saslAuthenticate }) => ({
    authenticate: () => saslAuthenticate({ request: { encode: () => token } }).catch((error) => {
      if (error.name === "KafkaJSConnectionClosedError") error.name = "KafkaJSConnectionError";
      throw error;
    }),
  });
}

module.exports = retriablePlain;
