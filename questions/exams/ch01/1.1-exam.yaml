# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "1.1"
questions:
  - id: exam-greenhouse-audit
    kind: numeric
    level: apply
    objective: log-that-stays
    given:
      days: { pick: [3, 7, 14] }
      old: { from: 100, to: 400, step: 100 }
      middle: { from: 20, to: 80, step: 10 }
      recent: { from: 3, to: 9 }
    ask:
      ko: |
        온실 센서 토픽의 보존 기간은 {days}일입니다. 지금까지 쓴 이벤트는 다음이 전부이고, 삭제 대상인 이벤트는 이미 삭제되었습니다.

        - 10일 전 {old}건: 아무도 읽지 않음
        - 5일 전 {middle}건: 급수 서비스가 읽음
        - 어제 {recent}건: 급수 서비스가 읽음

        새 감사 서비스가 토픽을 처음부터 읽으면 몇 건을 받나요?
      en: |
        A topic of greenhouse sensors has a retention time of {days} days. These are all the events ever written to it, and whatever was
        due for deletion is gone.

        - {old} events 10 days ago, read by nobody
        - {middle} events 5 days ago, read by the watering service
        - {recent} events yesterday, read by the watering service

        How many does a new audit service get when it reads from the beginning?
    answer: "recent + if(days > 5, middle, 0) + if(days > 10, old, 0)"
    quantity: { of: count, unit: record }
    solution:
      text:
        ko: "읽었는지는 상관없습니다. 쓴 지 {days}일이 지나지 않은 이벤트만 모두 남아 있습니다."
        en: "Reading makes no difference. Exactly the events younger than {days} days are left."
    mistakes:
      - when: "old"
        why:
          ko: "Kafka는 읽었는지를 보고 삭제하지 않습니다."
          en: "Kafka does not delete by what has been read."
    accept:
      - { given: { days: 7, old: 100, middle: 20, recent: 3 }, text: "23" }
    reject:
      - { given: { days: 7, old: 100, middle: 20, recent: 3 }, text: "100" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-meter-corrections
    kind: cloze
    level: apply
    objective: log-that-stays
    given:
      sent: { from: 20, to: 60, step: 10 }
      wrong: { from: 3, to: 8 }
      read: { from: 11, to: 19 }
    ask:
      ko: |
        검침 앱이 오늘 기본 설정의 빈 토픽에 이벤트 {sent}건을 썼습니다. 요금 서비스는 앞의 {read}건을 읽었습니다. 그중 {wrong}건의 값이 틀려서, 앱이 각각에 대해 올바른 값을 담은 이벤트를 하나씩 보냈습니다.
      en: |
        Today a metering app wrote {sent} events to an empty topic with default settings. Billing has read the first {read}. Of those,
        {wrong} had a wrong value, so the app has sent one event with the right value for each.
    text:
      ko: "이제 토픽을 처음부터 읽으면 [[total]]건을 받고, 그중 값이 틀린 이벤트는 [[faulty]]건입니다."
      en: "Reading the topic from the beginning now gives [[total]] events, of which [[faulty]] have a wrong value."
    scoring: all-or-nothing
    blanks:
      total:
        answer: "sent + wrong"
        why:
          ko: "정정 이벤트는 끝에 추가되고, 읽은 이벤트도 남습니다."
          en: "Corrections are appended, and events stay after they are read."
      faulty:
        answer: "wrong"
        why:
          ko: "이미 쓴 이벤트는 바뀌지 않습니다."
          en: "An event that was written never changes."
    accept:
      - { given: { sent: 20, wrong: 3, read: 11 }, total: "23", faulty: "3" }
    reject:
      - { given: { sent: 20, wrong: 3, read: 11 }, total: "20", faulty: "0" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-translator-down
    kind: cloze
    level: apply
    objective: writers-and-readers
    given:
      posts: { from: 21, to: 49 }
      down: { pick: [translator, indexer, archiver] }
    ask:
      ko: |
        게시판이 글마다 이벤트 하나를 `posts`에 씁니다. `translator`는 `posts`를 읽어 글마다 이벤트 하나를 `translated`에 씁니다. `indexer`는 `translated`를, `archiver`는
        `posts`를 읽습니다. 밀린 이벤트가 없는 상태에서 `{down}`만 멈췄고, 그 뒤 글 {posts}개가 올라왔습니다.
      en: |
        A forum writes one event per post to `posts`. `translator` reads `posts` and writes one event per post to `translated`.
        `indexer` reads `translated`, and `archiver` reads `posts`. With nothing left to read, `{down}` alone stops. Then {posts} posts
        are published.
    text:
      ko: "멈춘 동안 `posts`에는 [[first]]건, `translated`에는 [[second]]건이 추가되고, `indexer`는 [[indexed]]건을 받습니다."
      en: "During the outage `posts` gains [[first]] events, `translated` gains [[second]], and `indexer` receives [[indexed]]."
    scoring: all-or-nothing
    blanks:
      first:
        answer: "posts"
        why:
          ko: "프로듀서는 컨슈머의 상태와 상관없이 씁니다."
          en: "A producer writes whatever its consumers do."
      second:
        answer: "if(down = 'translator', 0, posts)"
        why:
          ko: "토픽은 그 토픽의 프로듀서가 동작하는 동안 늘어납니다."
          en: "A topic grows as long as its own producer runs."
      indexed:
        answer: "if(down = 'archiver', posts, 0)"
        why:
          ko: "자신과 앞 단계의 서비스가 모두 동작해야 받습니다."
          en: "It needs itself and the services before it to be running."
    accept:
      - { given: { posts: 30, down: indexer }, first: "30", second: "30", indexed: "0" }
    reject:
      - { given: { posts: 30, down: indexer }, first: "30", second: "0", indexed: "0" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
