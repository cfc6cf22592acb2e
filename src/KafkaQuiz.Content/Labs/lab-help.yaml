# Descriptions of the keys of a lab, for its JSON Schema. An entry is named `key`, or `parent/key` where the meaning depends on the parent.

# The lab
lab/id:
  ko: 실습의 고유 ID입니다. 바꾸거나 다시 쓰지 마세요.
  en: Unique among labs. Never rename or reuse it.
lab/kind:
  ko: 프로그래밍 실습은 `program`, 장애 대응 실습은 `incident`입니다.
  en: '`program` or `incident`. Omit it for a standard lab.'
section:
  ko: 실습이 속한 절입니다. "4.6"처럼 따옴표로 감쌉니다.
  en: 'The section of the course that the lab belongs to, in quotes: "4.6".'
title:
  ko: 실습 제목입니다. 변수는 쓸 수 없습니다.
  en: The lab's title, without variables.
minutes:
  ko: 해당 절을 읽은 학습자의 예상 소요 시간(분)입니다.
  en: Minutes that it takes a learner who has read the section.
difficulty:
  ko: 난이도입니다. 생략하면 실습 유형과 소요 시간으로 추정합니다.
  en: How hard the lab is. If omitted, it is estimated from the kind of lab and its minutes.
needs:
  ko: 실습이 속한 절 외에 먼저 읽어야 하는 절입니다.
  en: The sections to read first, besides the lab's own.
page:
  ko: 상황과 사용할 도구를 Markdown으로 설명합니다. 단계 목록은 자동으로 붙습니다.
  en: The scenario and the tools to use, in Markdown. The task list is added for you.
proves:
  ko: 실습을 마친 학습자가 할 수 있는 일입니다.
  en: What the learner can do afterwards.
elsewhere:
  ko: 학습자의 Kafka에서는 무엇을 채점하지 못하는지 안내합니다.
  en: Tells learners what is not graded on their own Kafka.
runs-with:
  ko: '학습자가 연결할 실제 프로그램(Kafka Connect)입니다. `solution` 없이, 작성자가 직접 통과한 뒤 게시합니다.'
  en: 'The real program that learners connect (Kafka Connect). The lab has no `solution`: its author passes it instead.'
why-practice-only:
  ko: 연습 클러스터가 필요한 이유입니다. 강사의 실습에 쓰면 학습자의 Kafka를 허용하지 않습니다.
  en: Why the lab needs a practice cluster. In an instructor's lab, it also rules out the learner's own Kafka.
setup:
  ko: 학습자가 시작하기 전에 토픽, 레코드, 커밋된 오프셋, 파일을 준비합니다.
  en: Steps that prepare topics, records, committed offsets and files before the learner starts.
download:
  ko: 학습자가 내려받아 자기 컴퓨터에서 실행하는 프로젝트입니다.
  en: A project that learners download and run on their own computer.
download/starter:
  ko: 바탕이 되는 시작 프로젝트입니다. 클러스터에 접속하는 코드가 들어 있습니다.
  en: The starter project that it builds on, which connects to the cluster.
download/requires:
  ko: 미리 설치해야 하는 프로그램입니다. 실습을 시작하기 전에도 보입니다.
  en: What must be installed. It is also shown before the lab is started.
download/command:
  ko: 압축을 푼 폴더에서 실행할 명령입니다.
  en: The command to run in the unzipped folder.
download/properties:
  ko: lab.properties에 넣을 설정입니다. Connect에서는 워커 설정에 추가됩니다.
  en: The entries of lab.properties. Connect adds them to the worker's settings.
download/files:
  ko: 프로젝트에 넣을 파일의 이름과 내용입니다. 변수를 쓸 수 있습니다.
  en: The names and texts of further files, which may use variables.
solution:
  ko: 모든 단계를 완료하는 풀이입니다. 학습자에게는 보이지 않습니다.
  en: Steps that complete every task. Learners never see them.
right:
  ko: 다른 방법의 올바른 풀이입니다. 각각 모든 단계를 완료해야 합니다.
  en: Other correct solutions. Each must complete every task.
wrong:
  ko: 통과해서는 안 되는 잘못된 시도입니다.
  en: Mistakes that must not pass.
must-fail:
  ko: 자동으로 시험한 실수 가운데 작성자가 오답으로 정한 것의 ID입니다.
  en: Ids of automatically tried mistakes that the author has called wrong.
fine:
  ko: 자동으로 시험한 실수 가운데 통과해도 괜찮은 것의 ID입니다.
  en: Ids of automatically tried mistakes that may pass.
right/name, wrong/name:
  ko: 시도의 이름입니다.
  en: The attempt's name.
right/only, wrong/only:
  ko: 이 시도는 연습 클러스터에서만 실행합니다.
  en: Replays this attempt only on practice clusters.
early:
  ko: 채점기가 클러스터를 처음 보기 전에 모든 작업을 실행합니다.
  en: Runs all steps before the grader's first snapshot.
does:
  ko: 새 클러스터에서 `setup` 다음에 실행할 작업입니다.
  en: Steps to run on a new cluster, after the setup.
score:
  ko: 이 시도가 받아야 할 최저 점수와 최고 점수(%)입니다.
  en: The lowest and the highest score that this attempt deserves, in percent.
fails:
  ko: 이 시도로 완료되어서는 안 되는 단계의 ID입니다.
  en: Ids of the tasks that this attempt must not complete.
ko:
  ko: 한국어 문장입니다.
  en: The Korean text.
en:
  ko: 영어 문장입니다.
  en: The English text.

# The cluster
cluster:
  ko: 실습에 필요한 클러스터입니다.
  en: The cluster that the lab needs.
cluster/brokers:
  ko: 브로커 수입니다. 연습 클러스터의 ID는 1부터이며, 0이면 답만 채점합니다.
  en: The number of brokers; practice brokers have ids from 1. With 0, only answers are graded.
cluster/log-dirs:
  ko: 연습 브로커 하나의 로그 디렉터리 수입니다.
  en: Log directories of each practice broker.
release:
  ko: 연습 클러스터의 metadata.version(3.8-IV0)입니다. 컨트롤러 교체 이력도 생깁니다.
  en: Gives a practice cluster this metadata.version (3.8-IV0) and a history of controllers.
simple:
  ko: 장애, 시간, 파일 조작 기능을 숨기고 장의 실습 목록 맨 앞에 둡니다.
  en: Hides the controls for faults, time and files, and lists the lab first in its chapter.
catch-up:
  ko: 재시작한 연습 브로커가 ISR에 복귀하기까지의 시간(20s)입니다.
  en: How long a restarted practice broker stays out of the ISR (20s).
machine:
  ko: 학습자가 서버를 직접 설정하고 실행합니다. 코스 실습 전용입니다.
  en: The learner configures and starts the servers. Only in the course's labs.
servers:
  ko: '`machine` 실습에서 채점기가 접속할 host:port입니다.'
  en: With `machine`, the host:port addresses that the grader connects to.

# Variables
vars:
  ko: 학습자마다 다른 값입니다. `{name}`으로 쓰고, 중괄호 자체는 `{{`로 씁니다.
  en: Values that differ for each learner. Use one as `{name}`; write a literal brace as `{{`.
vars/name:
  ko: 학습자별 접미사가 붙는 토픽 또는 그룹 이름입니다(orders-7f3k).
  en: A topic or group name that gets each learner's own suffix (orders-7f3k).
from:
  ko: 범위의 최솟값입니다.
  en: The lowest number of the range.
to:
  ko: 범위의 최댓값입니다.
  en: The highest number of the range.
step:
  ko: 가능한 값 사이의 간격입니다.
  en: The distance between possible values.
pick:
  ko: 목록에서 하나를 뽑습니다.
  en: Draws one of these values.
compute:
  ko: 다른 변수로 계산하는 식입니다.
  en: An expression of other variables.
between:
  ko: 두 시각 사이에서 뽑은 시각(epoch 밀리초)입니다.
  en: A time between these two, as milliseconds since 1970.
word:
  ko: 이 길이로 만든 임의의 단어입니다.
  en: A made-up word of this length.
secret:
  ko: 학습자가 직접 찾아야 하는 값입니다. 단계를 마치기 전에는 표시되지 않습니다.
  en: A value that the learner must find. It is not shown before the task is done.

# Tasks and answers
tasks:
  ko: 학습자가 수행할 단계입니다. 단계마다 따로 채점합니다.
  en: What the learner must do. Each task is graded by itself.
id:
  ko: 이 실습 안에서 고유한 ID입니다.
  en: An id that is unique in this lab.
points:
  ko: 단계의 배점입니다.
  en: The task's points.
command:
  ko: 단계 옆에 보여 줄 명령입니다. `[[값]]`은 `…`로 표시됩니다. `lab test`가 이 단계에서 실행해 봅니다.
  en: A command to offer beside the task. `[[value]]` is shown as `…`. `lab test` runs it at this point of the lab.
command/input:
  ko: 테스트할 때 명령에 입력할 내용입니다. 학습자에게는 보이지 않습니다.
  en: What the test types into the command. Learners do not see it.
command/completes:
  ko: 조회만 하거나 작업의 일부만 하는 명령이면 `false`로 지정합니다.
  en: Set it to `false` if the command only inspects, or does a part of the task.
ask:
  ko: 학습자에게 보이는 지시문이나 질문(Markdown)입니다.
  en: The instruction or question that the learner reads, in Markdown.
check:
  ko: 단계를 완료하는 조건입니다. 여러 조건은 `all`로 묶습니다.
  en: The state that completes the task. Combine several checks with `all`.
hold:
  ko: 조건이 이 시간(5s) 동안 계속 참이어야 합니다.
  en: The check must stay true for this long (5s).
mode:
  ko: '`level`(기본값)은 지금, `edge`는 한 번이라도, `always`는 항상 참이어야 합니다. `each`는 참이 될 때마다 `since`를 새로 세는 `edge`입니다.'
  en: True now (`level`, the default), once (`edge`) or throughout (`always`). `each` is an `edge` that restarts `since` counts.
tasks/since:
  ko: '`mode: always`를 이 단계가 완료된 때부터 적용합니다.'
  en: 'With `mode: always`, the task whose completion starts it.'
until:
  ko: 이 단계가 처음 완료된 때까지만 봅니다.
  en: Ends when this task is first done.
after:
  ko: 먼저 완료해야 하는 단계의 ID입니다.
  en: Ids of the tasks that must be done first.
hints:
  ko: 조건에 맞는 첫 번째 힌트를 보여 줍니다.
  en: The first hint that matches is offered while the task is open.
when:
  ko: 이 조건이 참일 때만 힌트를 보여 줍니다.
  en: Offers the hint only while this check holds.
clients:
  ko: 프로그래밍 실습에서 클라이언트별로 다르게 보여 줄 힌트입니다.
  en: In a programming lab, the hint's versions for particular clients.
clients/java, clients/python, clients/csharp, clients/node:
  ko: 이 언어의 클라이언트로 실행했을 때 적용됩니다.
  en: Applies to a run with this language's client.
java/code, python/code, csharp/code, node/code:
  ko: 마지막 힌트로 보여 줄 코드입니다. 여는 중괄호는 `{{`로 씁니다.
  en: Code that is shown as the hint's last step. Write an opening brace as `{{`.
say:
  ko: 힌트 내용입니다. 빈 줄로 나누면 한 부분씩 공개됩니다.
  en: The hint. Blank lines separate steps that are revealed one at a time.
hints/share:
  ko: 이 힌트가 찾아낸 실수에 줄 배점 비율(0~1)입니다. 힌트는 펼쳐진 채로 표시됩니다.
  en: The share of the task's points (0 to 1) for the mistake that this hint recognises. The hint then shows at once.
marking:
  ko: '완료하지 못한 단계의 채점 방식입니다. 기본값 `own-work`는 앞 단계에 실수가 있어도 단계마다 한 작업에 점수를 줍니다. `in-order`는 앞 단계를 마쳐야 점수를 줍니다.'
  en: 'What unfinished tasks earn. With the default, `own-work`, each earns for its own work despite a slip in an earlier one. With `in-order`, a waiting task earns nothing.'
independent:
  ko: after의 단계가 끝나지 않아도 점수를 줍니다. true 또는 조건을 씁니다.
  en: Awards the points even while a task in after is unfinished. Write true, or a condition.
credit:
  ko: 완료하지 못한 단계의 부분 점수 규칙입니다. 조건에 맞는 규칙 중 가장 높은 비율을 적용합니다.
  en: Rules for partial credit while the task is unfinished. The highest share that applies counts.
credit/share:
  ko: 단계 배점에 대한 비율(0~1)입니다.
  en: The share of the task's points, from 0 to 1.
credit/when, independent/when, cap/when:
  ko: 이 검사가 참일 때만 적용합니다.
  en: Applies only while this check holds.
done:
  ko: 완료되어 있어야 하는 앞 단계의 ID입니다.
  en: Ids of earlier tasks that must be done.
earned:
  ko: 점수를 일부라도 받았어야 하는 앞 단계의 ID입니다.
  en: Ids of earlier tasks that must have earned some points.
holds:
  ko: 이 단계의 검사가 참이어야 합니다.
  en: The task's own check must hold.
follows:
  ko: 학습자가 입력한 다른 답으로 계산한 값과 같아야 하는 답입니다.
  en: Answers that must follow from the learner's own other answers.
follows/answer:
  ko: 확인할 답의 ID입니다.
  en: The id of the answer to check.
formula:
  ko: 답 ID로 쓴 계산식입니다. ID의 -는 _로 씁니다.
  en: An expression over answer ids. Write _ for a hyphen in an id.
cut-short:
  ko: 프로그램이 결과를 저장했지만 실행이 중간에 끝난 경우입니다.
  en: The program stored results, but its run ended early.
cut-short/round:
  ko: 최소한 이 라운드까지 진행했어야 합니다. 1부터 셉니다.
  en: The run must have reached this round, counted from 1.
cut-short/unviolated:
  ko: 그때까지 이 단계의 규칙을 어기지 않았어야 합니다.
  en: The run must not have violated this task's rule.
cut-short/committed:
  ko: 오프셋을 한 번 이상 커밋했어야 합니다.
  en: The program must have committed an offset.
credit/keep:
  ko: 조건이 한 번 충족되면 그 점수를 유지합니다.
  en: Keeps the share once the condition has been met.
cap:
  ko: 이 단계의 검사가 실패하는 동안 실습 전체의 점수를 제한합니다. 데이터 유실 등에 씁니다.
  en: Limits the score of the whole lab while this task's check fails, as after data loss.
cap/share:
  ko: 실습 만점에 대한 비율(0~1)입니다.
  en: The share of the lab's points, from 0 to 1.
cap/loss:
  ko: when이 되돌릴 수 없는 데이터 유실을 뜻합니다. 통과 전에 한 번이라도 참이 되면 되돌리거나 다시 시작할 때까지 점수가 제한되고 통과할 수 없습니다.
  en: The condition describes lost data. Once it holds before the pass, the limit stays and the lab cannot be passed until an undo or a restart.
dead-end:
  ko: 이 상태에서는 완료할 수 없으므로 되돌리기를 안내합니다.
  en: The task cannot be passed from this state, so the page offers undo.
expects:
  ko: 기대 상태를 직접 쓴 문장입니다. 채점기의 문장이 값을 가리거나 여러 경우를 나열할 때 대신 표시합니다.
  en: What must be true, in your words. It replaces the grader's sentences that withhold a value or list alternatives.
shows:
  ko: 단계를 마친 뒤에 보여 줄 해설입니다.
  en: An explanation that is shown once the task is done.
shows-requirements:
  ko: 검사가 요구하는 조건을 지시문 아래에 나열합니다.
  en: Lists what the checks require below the task's text.
find-out:
  ko: 학습자가 직접 알아낼 조건이므로 완료 조건 목록에 표시하지 않습니다.
  en: Leaves this check out of the listed requirements, for learners to work out.
answers-later:
  ko: 클러스터 작업만 끝나면 답을 입력하기 전에도 다음 단계를 채점합니다.
  en: Later tasks wait only for the work on the cluster, not for the answers.
shows-numbers:
  ko: 지시문에 없는 기대 숫자도 학습자에게 보여 줍니다.
  en: Shows the expected numbers even if `ask` does not mention them.
objective:
  ko: 이 단계가 평가하는 학습 목표의 ID입니다.
  en: The id of the section's objective that the task measures.
answers:
  ko: 학습자가 입력할 값입니다. `answer-…` 검사로 채점합니다.
  en: Values that the learner enters. The `answer-…` checks grade them.
kind:
  ko: 답의 입력 형식입니다.
  en: How the answer is entered.
only:
  ko: 학습자의 Kafka에서만 묻습니다.
  en: Asks only on the learner's own Kafka.
hides:
  ko: 단계를 마칠 때까지 클러스터 그림에서 이 값을 숨깁니다.
  en: The cluster diagram hides this value until the task is done.
unit:
  ko: 숫자의 단위입니다. 답할 때는 생략해도 됩니다.
  en: The number's unit. Learners may leave it out.
choices:
  ko: 선택지입니다. 값만 쓰거나 `{ value, text }`로 씁니다.
  en: 'The choices: plain values, or `{ value, text }`.'
choices/value:
  ko: 검사에서 비교할 값입니다.
  en: The value that checks compare with.
choices/text:
  ko: 학습자에게 보이는 문구입니다.
  en: What the learner reads.

# Keys that many checks and steps share
topic:
  ko: 토픽 이름입니다. 변수는 "{topic}"처럼 따옴표로 감쌉니다.
  en: 'The topic''s name. Quote a variable: "{topic}".'
group:
  ko: 컨슈머 그룹의 ID입니다.
  en: The consumer group's id.
partition:
  ko: 파티션 번호(0부터)입니다. 생략할 수 있는 곳에서 생략하면 모든 파티션입니다.
  en: The partition's number, from 0. Where it is optional, the default is all partitions.
broker:
  ko: 브로커 ID입니다.
  en: The broker's id.
equals:
  ko: 이 값과 같아야 합니다.
  en: Must equal this.
at-least:
  ko: 이 값 이상이어야 합니다.
  en: Must be this or more.
at-most:
  ko: 이 값 이하여야 합니다.
  en: Must be this or less.
not:
  ko: 이 값과 달라야 합니다.
  en: Must differ from this.
one-of:
  ko: 이 값들 중 하나여야 합니다.
  en: Must equal one of these.
contains:
  ko: 이 문자열을 포함해야 합니다.
  en: Must contain this text.
exists:
  ko: '`true`면 있어야 하고 `false`면 없어야 합니다.'
  en: Must be present (`true`) or absent (`false`).
is:
  ko: 기대하는 상태나 유형입니다.
  en: The expected state or type.
since-start:
  ko: 실습을 시작한 뒤의 변화만 셉니다.
  en: Counts only what happened after the lab started.
since:
  ko: 이 단계를 마친 뒤의 변화만 셉니다. `after`에도 적어야 합니다.
  en: Counts only what happened after this task was done. Name it in `after` too.
earlier:
  ko: '`since` 단계까지에 속하는 레코드 수입니다. 미리 보내거나 읽은 레코드를 인정할 때 씁니다.'
  en: How many records belong to the tasks up to `since`. It lets records count that were sent or read ahead.
earlier/required:
  ko: 앞 단계에 필요한 레코드 수입니다. 미리 한 작업에서 이만큼은 빼고 셉니다.
  en: The records that the earlier tasks need. They never count as work done ahead.
earlier/expected:
  ko: '`since` 단계를 마쳤을 때 레코드가 이보다 많으면 미리 작업한 것으로 봅니다.'
  en: A learner who had more records than this when the `since` task was done has worked ahead.
same-as-start:
  ko: '`true`면 실습을 시작할 때와 같아야 하고 `false`면 달라야 합니다.'
  en: Must be the same as at the start (`true`), or different (`false`).
if-known:
  ko: 작업 기록이 없는 학습자의 Kafka에서는 통과로 봅니다.
  en: Passes on the learner's own Kafka, which keeps no journal.
key:
  ko: 레코드의 키입니다.
  en: The record's key.
value:
  ko: 레코드의 값입니다.
  en: The record's value.
check/all:
  ko: 모든 검사가 참입니다.
  en: Every check holds.
check/any:
  ko: 검사 중 하나 이상이 참입니다.
  en: At least one check holds.
check/not:
  ko: 검사를 판정할 수 있고, 그 결과가 거짓입니다.
  en: The check can be graded, and does not hold.

# Checks and facts of the cluster
broker-count:
  ko: 실행 중인 브로커 수입니다.
  en: The number of live brokers.
live-brokers:
  ko: 어느 브로커가 실행 중인지 검사합니다.
  en: Which brokers are live.
include:
  ko: 실행 중이어야 하는 브로커입니다.
  en: Brokers that must be live.
exclude:
  ko: 멈춰 있어야 하는 브로커입니다.
  en: Brokers that must be down.
exactly:
  ko: 정확히 이 브로커들만 실행 중이어야 합니다.
  en: These brokers must be live, and no others.
cluster-id:
  ko: 클러스터 ID가 바뀌었는지 검사합니다.
  en: Whether the cluster id has changed.
bootstrap-servers:
  ko: 학습자가 입력한 부트스트랩 서버의 수입니다.
  en: The number of bootstrap servers that the learner entered.
same-cluster:
  ko: 모두 같은 클러스터 ID를 보고하고, 광고한 주소가 겹치지 않아야 합니다.
  en: All report one cluster id, and no two brokers advertise the same address.
advertised-listeners:
  ko: 브로커가 광고하는 리스너입니다. 개수를 생략하면 하나 이상입니다.
  en: 'Each broker''s advertised listeners: at least one, or the given number.'
advertised-listeners/name:
  ko: 이 이름의 리스너만 봅니다.
  en: Only the listener of this name.
address:
  ko: 각 리스너의 host:port에 대한 조건입니다.
  en: A condition on each listener's host:port.
reachable:
  ko: 그 주소에서 이 클러스터의 브로커가, `name`이 있으면 그 리스너로 응답해야 합니다.
  en: Each address must answer as a broker of this cluster, and with `name` as that listener.
broker-config:
  ko: 브로커 설정의 적용 값입니다.
  en: The effective value of a broker config.
broker-config/broker:
  ko: 브로커 ID입니다. 검사에서는 `all`(기본값)이나 클러스터 기본값인 `default`도 됩니다.
  en: A broker id. A check also takes `all` (the default), or `default` for the cluster-wide dynamic default.
broker-config/at-most, topic-config/at-most:
  ko: 이 값 이하여야 합니다. 무제한을 뜻하는 -1은 어떤 값보다도 큰 것으로 봅니다.
  en: Must be this or less. -1 means unlimited, and counts as more than any number.
broker-config/key, topic-config/key:
  ko: 설정 이름입니다.
  en: The config's name.
source:
  ko: 적용 값이 설정된 수준입니다.
  en: The level that the effective value comes from.
set-at:
  ko: 이 수준에 설정되어 있어야 합니다.
  en: Levels at which it must be set.
not-set-at:
  ko: 이 수준에는 설정되어 있지 않아야 합니다.
  en: Levels at which it must not be set.
users:
  ko: 처음부터 로그인할 수 있는 사용자입니다. 연습 클러스터에 SASL과 ACL이 켜지며, `admin`은 슈퍼 유저입니다.
  en: Users who can log in from the start. The practice cluster then has SASL and ACLs, and `admin` is a super user.
users/name:
  ko: 사용자 이름입니다.
  en: The user's name.
password:
  ko: 처음 비밀번호입니다. `labpw-` 뒤에 비밀 변수를 붙여 씁니다.
  en: The original password, which is `labpw-` followed by a secret variable.
client-file:
  ko: '`false`이면 터미널에 `이름.properties`를 만들지 않습니다.'
  en: With `false`, the terminal gets no `NAME.properties`.
access:
  ko: 사용자가 리소스에 할 수 있는 작업입니다. 어떤 ACL로 얻은 결과든 상관없습니다(연습 클러스터).
  en: What a user may do with a resource, whichever ACLs lead to it (practice clusters).
user:
  ko: '`User:`를 뺀 사용자 이름입니다.'
  en: The user's name, without `User:`.
access/topic:
  ko: 토픽입니다. `*`는 어떤 ACL에도 이름이 없는 토픽을 뜻합니다.
  en: The topic. `*` stands for one that no ACL names.
access/group:
  ko: 컨슈머 그룹입니다. `*`는 어떤 ACL에도 이름이 없는 그룹을 뜻합니다.
  en: The consumer group. `*` stands for one that no ACL names.
access/transactional-id:
  ko: 트랜잭션 ID입니다.
  en: The transactional id.
access/cluster:
  ko: 클러스터 자체입니다. 이름은 항상 `kafka-cluster`입니다.
  en: The cluster itself, whose name is always `kafka-cluster`.
access/user:
  ko: '`User:`를 뺀 사용자 이름입니다. `*`는 어떤 ACL에도 이름이 없는 사용자를 뜻합니다.'
  en: The user's name, without `User:`. `*` stands for one whom no ACL names.
access/every:
  ko: 이 유형의 모든 리소스를 검사합니다. 앞으로 생길 것도 포함합니다.
  en: Checks every resource of this type, including future ones.
access/prefix:
  ko: '`every`를 이 접두사로 시작하는 이름으로 한정합니다.'
  en: Limits `every` to the names with this prefix.
access/except:
  ko: '`every`에서 제외할 이름입니다.'
  en: The names that `every` leaves out.
access/except-prefix:
  ko: 이 접두사로 시작하는 이름을 `every`에서 제외합니다.
  en: The prefixes whose names `every` leaves out.
may:
  ko: 허용되어야 하는 작업입니다.
  en: The operations that must be allowed.
may-not:
  ko: 어느 호스트에서도 거부되어야 하는 작업입니다. `anything`은 모든 작업입니다.
  en: The operations that must be denied from every host. `anything` means all of them.
logged-in:
  ko: 사용자의 현재 SCRAM 비밀번호로 로그인한 클라이언트가 있습니다(연습 클러스터).
  en: A client has logged in with the user's current SCRAM password (practice clusters).
user-password:
  ko: 사용자가 어떤 비밀번호로 로그인할 수 있는지 확인합니다(연습 클러스터).
  en: Which password lets a user in (practice clusters).
user-password/is:
  ko: '`original`은 처음 비밀번호가 통함, `unchanged`는 두 메커니즘 모두에서 통함, `changed`는 다른 비밀번호만 통함, `none`은 자격 증명이 없음, `set`은 자격 증명이 있음을 뜻합니다.'
  en: '`original`: the declared one works. `unchanged`: it works with both mechanisms. `changed`: only another one does. `none`: the user has no credential. `set`: the user has one.'
company-rules:
  ko: 학습자가 만들거나 바꾼 모든 토픽과 ACL이 회사 규칙을 지킵니다(연습 클러스터).
  en: Every topic and ACL that the learner has made or changed follows the company's rules (practice clusters).
company-rules/names:
  ko: 토픽 이름의 형식입니다. `<domain>.<event>.v<number>`처럼 씁니다.
  en: The pattern of topic names, such as `<domain>.<event>.v<number>`.
company-rules/replication-factor:
  ko: 최소 복제 계수입니다.
  en: The least replication factor.
company-rules/min-insync-replicas:
  ko: min.insync.replicas의 최솟값입니다.
  en: The least min.insync.replicas.
company-rules/max-retention-days:
  ko: retention.ms의 상한(일)입니다.
  en: The ceiling of retention.ms, in days.
company-rules/no-wildcard-acls:
  ko: '`true`이면 `User:*`나 `*` 리소스에 작업을 허용하는 ACL을 금지합니다.'
  en: If `true`, no ACL may allow anything to `User:*`, or on the resource `*`.
company-rules/first-number:
  ko: 첫 규칙의 번호입니다. 기본값은 1입니다.
  en: The number of its first rule. Default 1.
company-rules/prepared:
  ko: '`true`이면 준비 과정이 만든 토픽과 ACL도 검사합니다.'
  en: If `true`, the topics and ACLs of the setup are judged too.
feature-level:
  ko: 기능의 확정된 레벨입니다. 확정되지 않았으면 0입니다.
  en: A feature's finalized level; 0 if it is not finalized.
feature:
  ko: metadata.version 같은 기능 이름입니다.
  en: The feature's name, such as metadata.version.
client-quota:
  ko: 클라이언트에 실제로 적용되는 쿼터(바이트/초)입니다. 쿼터가 없으면 어떤 수보다도 큽니다.
  en: The quota that applies to a client, in bytes per second. No quota is more than any number.
client-quota/key:
  ko: 쓰기는 producer_byte_rate, 읽기는 consumer_byte_rate입니다.
  en: producer_byte_rate for writes, or consumer_byte_rate for reads.
client-quota/as-set:
  ko: user와 client-id로 지정한 엔티티에 직접 설정된 쿼터만 봅니다. 기본 엔티티의 이름은 <default>입니다.
  en: Checks only the quota that is set for exactly this user and client-id. The default entity is called <default>.
client-quota/user:
  ko: 클라이언트가 로그인하는 사용자입니다. 기본값은 ANONYMOUS입니다.
  en: The user that the client logs in as. ANONYMOUS by default.
client-quota/client-id:
  ko: 클라이언트의 client.id입니다. 생략하면 개별 쿼터가 없는 클라이언트입니다.
  en: The client's client.id. If left out, any client without a quota of its own.
records-sent/user, group-read/user:
  ko: 이 사용자로 로그인한 클라이언트만 셉니다.
  en: Counts only clients that logged in as this user.
group-read/showing:
  ko: 페이지의 터미널에서 컨슈머가 레코드와 함께 출력해야 하는 항목입니다(print.key 등).
  en: What a consumer in the page's terminal must have printed with the records, as with print.key.
group-read/isolation:
  ko: 이 격리 수준으로 읽은 것만 셉니다.
  en: Counts only reading at this isolation level.
logged-in/new-password:
  ko: '`true`이면 처음 비밀번호로 한 로그인은 세지 않습니다.'
  en: If `true`, a login with the declared password does not count.
records-sent/client-id:
  ko: 이 client.id로 보낸 것만 셉니다.
  en: Counts only what was sent with this client.id.
replica-racks:
  ko: 파티션의 복제본이 있는 서버 랙의 수입니다. 실행 중인 브로커만 셉니다.
  en: In how many racks a partition has replicas. Only running brokers count.
reassignments:
  ko: 재할당 중인 파티션 수입니다.
  en: The number of partitions that are being reassigned.
quorum-leader:
  ko: 활성 컨트롤러입니다. 과반이 없는 쿼럼에는 없습니다.
  en: The active controller. A quorum without a majority has none.
node:
  ko: 노드 ID입니다.
  en: The node's id.
quorum-epoch:
  ko: 컨트롤러 쿼럼의 에포크 또는 그 증가량입니다.
  en: The controller quorum's epoch, or its growth.
quorum-voters:
  ko: 컨트롤러 쿼럼의 투표자 수입니다.
  en: The number of voters in the controller quorum.
apart:
  ko: '`true`면 브로커를 겸하는 투표자가 없고 `false`면 모두 겸합니다.'
  en: No voter is also a broker (`true`), or all are (`false`).
current:
  ko: 모든 투표자가 최근 3초 안에 리더를 따라잡았습니다.
  en: All voters caught up with the leader within the last 3 s.

# Of topics
topic-exists:
  ko: 토픽이 있습니다.
  en: The topic exists.
topic-created:
  ko: 실습을 시작한 뒤에 토픽을 만들었거나 다시 만들었습니다.
  en: The topic was created, or recreated, after the start.
after-election:
  ko: 실습의 첫 컨트롤러 선출 전에는 토픽이 보이지 않았어야 합니다.
  en: No snapshot showed it before the lab's first controller election.
topic-deleted:
  ko: 시작할 때 있던 토픽이 지금은 없습니다.
  en: The topic existed at the start, and is gone.
same-topic:
  ko: 토픽 ID가 시작할 때와 같습니다. 즉 다시 만들지 않았습니다.
  en: The topic has the same id as at the start, so it was not recreated.
topic-id:
  ko: 토픽 ID입니다.
  en: The topic's id.
topic-partitions, partitions:
  ko: 파티션 수입니다.
  en: The number of partitions.
replication-factor:
  ko: 파티션마다의 복제본 수입니다.
  en: The number of replicas of each partition.
check/in-sync-replicas:
  ko: ISR의 크기입니다.
  en: The size of the ISR.
fact/in-sync-replicas:
  ko: ISR에 속한 브로커입니다.
  en: The brokers in the ISR.
offline-replicas:
  ko: 브로커나 디스크가 멈춘 복제본의 수입니다.
  en: The number of replicas whose broker or disk is down.
eligible-leader-replicas:
  ko: ELR의 크기입니다(KIP-966, Kafka 4.0 이상).
  en: The size of the ELR (KIP-966, from Kafka 4.0).
partition-leader:
  ko: 파티션의 리더입니다.
  en: The partition's leader.
preferred-leader:
  ko: 파티션의 첫 번째 복제본이 있는 브로커입니다.
  en: The broker of the partition's first replica.
preferred-leaders:
  ko: 모든 파티션에서 첫 번째 복제본이 리더입니다.
  en: Every partition is led by its first replica.
leader-epoch:
  ko: 리더 에포크입니다. `since`를 쓰면 그 증가량입니다.
  en: The leader epoch; with `since`, its growth.
which:
  ko: '`any`면 파티션 하나만 조건에 맞아도 됩니다.'
  en: With `any`, one matching partition is enough.
replicas-on-broker:
  ko: 그 브로커에 복제본이 있는 파티션의 수입니다.
  en: The number of partitions with a replica on that broker.
partition-replicas:
  ko: 파티션의 복제본이 정확히 지정한 브로커들에 있습니다.
  en: The partition's replicas are on exactly the given brokers.
partition-replicas/brokers:
  ko: 복제본이 있어야 하는 브로커의 ID입니다.
  en: Ids of the brokers that must hold the replicas.
ordered:
  ko: 순서, 즉 선호 리더도 같아야 합니다.
  en: The order, and hence the preferred leader, must match too.
topic-config:
  ko: 토픽 설정의 적용 값입니다.
  en: The effective value of a topic config.

# Of records
end-offset:
  ko: 마지막 레코드의 다음 오프셋입니다. 파티션을 생략하면 합계입니다.
  en: The offset after the last record; without a partition, the sum of all.
earliest-offset:
  ko: 남아 있는 첫 레코드의 오프셋입니다. 파티션을 생략하면 합계입니다.
  en: The offset of the first retained record; without a partition, the sum of all.
offset-at:
  ko: 그 시각 이후 첫 레코드의 오프셋입니다.
  en: The offset of the first record at or after a time.
offset-at/time:
  ko: 시각(epoch 밀리초)입니다.
  en: Milliseconds since 1970.
record-count:
  ko: 키, 값, JSON 필드, 헤더 조건에 맞는 레코드의 수입니다.
  en: The number of readable records that match conditions on key, value, JSON fields and headers.
value-bytes:
  ko: 값의 크기(바이트)입니다.
  en: The value's size in bytes.
idempotent:
  ko: 멱등 프로듀서가 보낸 레코드만 셉니다.
  en: Counts only records from an idempotent producer.
json:
  ko: 'JSON 값의 필드별 조건입니다. 예: `{ status: paid, items.0.qty: { at-least: 2 } }`'
  en: 'Conditions on the fields of a JSON value: `{ status: paid, items.0.qty: { at-least: 2 } }`.'
record-count/headers:
  ko: '헤더별 조건입니다. 예: `{ source: web, trace-id: { exists: true } }`'
  en: 'Conditions on headers: `{ source: web, trace-id: { exists: true } }`.'
has-key:
  ko: 키가 있는(`true`) 또는 없는(`false`) 레코드만 셉니다.
  en: Counts only records with a key (`true`), or without one (`false`).
tombstone:
  ko: 값이 null인 레코드인지 지정합니다.
  en: Whether the record's value is null.
record-count/only:
  ko: 조건에 맞지 않는 레코드가 하나라도 있으면 실패합니다.
  en: Fails if there is any record that does not match.
record-count/latest:
  ko: '키마다 마지막 레코드만 셉니다. 툼스톤은 그 키를 삭제합니다.'
  en: 'Counts only each key''s last record. A tombstone deletes its key.'
key-json:
  ko: 'JSON이나 Avro 키의 필드별 조건입니다.'
  en: 'Conditions on the fields of a JSON or Avro key.'
avro:
  ko: '스키마 레지스트리 와이어 형식의 Avro 값만 세고, JSON으로 디코딩해 비교합니다.'
  en: 'Counts only Avro values in a registry''s wire format, and compares them as JSON.'
avro-schema:
  ko: '값의 Avro 스키마(JSON)입니다. 변수를 치환하지 않으므로 그대로 붙여 넣으세요.'
  en: 'The Avro schema of the values, as JSON. Paste it as it is: it takes no variables.'
schema-id:
  ko: 'Avro 값 앞에 붙는 스키마 ID입니다.'
  en: 'The schema id before an Avro value.'
schema-version:
  ko: '값을 쓴 스키마의 서브젝트 버전입니다.'
  en: 'The version that the value''s schema has in its subject.'
schemas-topic:
  ko: '스키마 레지스트리의 토픽입니다. 기본값은 `_schemas`입니다.'
  en: 'The schema registry''s topic. Default `_schemas`.'
subject:
  ko: '스키마 레지스트리의 서브젝트(orders-value)입니다.'
  en: 'A subject of the schema registry (orders-value).'
subject-versions:
  ko: '서브젝트에서 삭제되지 않은 버전의 수입니다.'
  en: 'The number of a subject''s versions that are not deleted.'
subject-compatibility:
  ko: '서브젝트에 적용되는 호환성 설정입니다.'
  en: 'The compatibility level that is configured for a subject.'
subject-schema:
  ko: '등록된 Avro 스키마의 필드, 기본값, 실제 호환성입니다.'
  en: 'The fields, defaults and actual compatibility of a registered Avro schema.'
subject-schema/version:
  ko: '검사할 버전입니다. 기본값은 최신 버전입니다.'
  en: 'The version to check. Default the latest.'
subject-schema/fields:
  ko: '필드별 타입입니다. 예: `{ price: int, note: "null|string" }`'
  en: 'The types of fields: `{ price: int, note: "null|string" }`.'
subject-schema/defaults:
  ko: '필드별 기본값입니다. 예: `{ color: red, note: { exists: true } }`'
  en: 'The defaults of fields: `{ color: red, note: { exists: true } }`.'
compatible:
  ko: '이전 버전과의 호환성입니다. 설정과 관계없이 Avro 규칙으로 계산합니다.'
  en: 'Compatibility with earlier versions, computed by Avro''s rules whatever is configured.'
subject-schema/avro-schema:
  ko: '이전 버전 대신 비교할 Avro 스키마(JSON)입니다.'
  en: 'An Avro schema, as JSON, to compare with instead of the earlier versions.'
connector:
  ko: '커넥터 이름입니다.'
  en: 'The connector''s name.'
connector-state:
  ko: '분산 모드 Kafka Connect가 마지막으로 보고한 커넥터와 태스크의 상태입니다.'
  en: 'The last reported state of a connector and its tasks, in distributed Kafka Connect.'
status-topic:
  ko: '워커의 status.storage.topic입니다. 기본값은 `connect-status`입니다.'
  en: 'The workers'' status.storage.topic. Default `connect-status`.'
connector-state/tasks:
  ko: '커넥터의 태스크 수입니다.'
  en: 'The number of the connector''s tasks.'
connector-state/cause:
  ko: '실패 원인인 예외의 이름이나 메시지 일부입니다.'
  en: 'Part of the name or message of an exception that caused the failure.'
connector-config:
  ko: '커넥터의 현재 설정입니다. 비밀번호는 설정 여부만 검사합니다.'
  en: 'A connector''s current settings. Of a password, only its presence is checked.'
config-topic:
  ko: '워커의 config.storage.topic입니다. 기본값은 `connect-configs`입니다.'
  en: 'The workers'' config.storage.topic. Default `connect-configs`.'
connector-config/settings:
  ko: '설정별 조건입니다. `transforms.*.type`의 `*`는 임의의 별칭입니다.'
  en: 'Conditions on settings. In `transforms.*.type`, the `*` is any alias.'
compacted-records:
  ko: 컴팩션으로 제거된 레코드 수입니다. 보존 기간이 지나 삭제된 레코드는 세지 않습니다.
  en: The number of records that compaction has removed. Those that retention has deleted do not count.
key-placement:
  ko: 같은 키의 레코드가 모두 한 파티션에 있습니다.
  en: All records of a key are in one partition.
keys:
  ko: 서로 다른 키의 최소 개수입니다. 기본값은 2입니다.
  en: The minimum number of different keys. Default 2.
key-placement/partitions:
  ko: 레코드가 있어야 하는 파티션의 최소 개수입니다. 기본값은 1입니다.
  en: The minimum number of partitions in use. Default 1.
key-placement/repeated:
  ko: 두 번 이상 쓰인 키가 있어야 합니다.
  en: Some key must have more than one record.
null-keys:
  ko: 키가 없는 레코드도 허용합니다.
  en: Allows records without a key.
value-sequence:
  ko: '`from`부터 `to`까지의 모든 번호가 값에 있습니다(최대 100만 개).'
  en: The values contain every number from `from` to `to`; at most 1,000,000.
pattern:
  ko: 번호 자리를 `#`으로 쓴 값입니다(`order-#`). 기본값은 `#`입니다.
  en: The value, with `#` for the number (`order-#`). Default `#`.
copies:
  ko: '`one`이면 중복을 허용하지 않습니다.'
  en: '`one` forbids duplicates.'
setup-values:
  ko: '`setup`의 `produce`가 다른 토픽에 쓴 값이 모두 이 토픽에 있습니다.'
  en: The topic holds every value that the setup's `produce` steps wrote to another.
setup-values/of:
  ko: 원본 토픽입니다.
  en: The source topic.
record-batches:
  ko: 저장된 배치가 모두 조건에 맞습니다. 개수를 생략하면 하나 이상입니다.
  en: All stored batches match, and there is at least one, or the given number.
codec:
  ko: 허용하는 압축 코덱입니다.
  en: The accepted compression codecs.
record-batches/producer-id:
  ko: 멱등 또는 트랜잭션 프로듀서가 쓴 배치인지 검사합니다.
  en: Whether an idempotent or transactional producer wrote them.
fact/producer-id:
  ko: 토픽에 쓴 프로듀서의 ID입니다.
  en: The id of the producer that wrote to the topic.
sequences:
  ko: '`complete`면 프로듀서의 시퀀스 번호에 빈 곳이 없어야 합니다.'
  en: '`complete` allows no gap in a producer''s sequence numbers.'
transactional:
  ko: 트랜잭션으로 쓴 배치인지 검사합니다.
  en: Whether they were written in a transaction.
timestamp-type:
  ko: 타임스탬프를 프로듀서와 브로커 중 누가 정했는지 검사합니다.
  en: Whether the producer or the broker set the timestamps.
records-per-batch:
  ko: 배치당 평균 레코드 수(내림)입니다.
  en: The mean number of records in a batch, rounded down.

# Of groups
group-exists:
  ko: 그룹에 멤버나 커밋된 오프셋이 있습니다.
  en: The group has members or committed offsets.
group-state:
  ko: 그룹의 상태입니다.
  en: The group's state.
group-type:
  ko: 그룹 프로토콜이 `classic`인지 `consumer`(KIP-848)인지 검사합니다.
  en: 'The group''s protocol: `classic`, or `consumer` (KIP-848).'
group-protocol:
  ko: 그룹의 파티션 할당 전략(range, cooperative-sticky 등)입니다.
  en: The group's assignor, such as range or cooperative-sticky.
group-coordinator, coordinator:
  ko: 그룹의 코디네이터인 브로커입니다.
  en: The broker that coordinates the group.
group-members:
  ko: 조건에 맞는 멤버의 수입니다.
  en: The number of matching members.
group-members/topic:
  ko: 이 토픽의 파티션을 할당받은 멤버만 셉니다.
  en: Counts only members that are assigned a partition of this topic.
group-members/since, group-members/since-start:
  ko: 그때부터 그룹에 있던 멤버만 셉니다. 재시작한 컨슈머는 새 멤버입니다.
  en: Counts only members that were already in the group then. A restarted consumer is a new member.
group-members/was-idle:
  ko: '`since`와 함께 쓰며, 그때 파티션이 없던 멤버만 셉니다.'
  en: With `since`, counts only members that had no partition then.
idle:
  ko: '`true`면 파티션을 받지 못한 멤버만 셉니다.'
  en: '`true` counts only members without a partition.'
client-id:
  ko: 멤버의 client.id입니다.
  en: The member's client.id.
instance-id:
  ko: 멤버의 group.instance.id입니다.
  en: The member's group.instance.id.
host:
  ko: 멤버의 호스트입니다.
  en: The member's host.
group-assignment:
  ko: 파티션이 멤버에게 어떻게 나뉘었는지 검사합니다.
  en: How the partitions are shared among the members.
sizes:
  ko: 멤버별 파티션 수입니다. 순서는 상관없습니다([2, 1, 0]).
  en: 'The number of partitions of each member, in any order: [2, 1, 0].'
committed-offset:
  ko: 그룹이 커밋한 오프셋입니다.
  en: The group's committed offset.
committed-position:
  ko: 커밋된 오프셋이 로그의 끝, 처음 또는 특정 시각에 있습니다.
  en: The committed offset is at the log's end, at its start, or at a time.
at:
  ko: '`end`, `earliest` 또는 시각(epoch 밀리초)입니다.'
  en: '`end`, `earliest`, or milliseconds since 1970: the first record that is not older, else the end.'
or-earlier:
  ko: 연습 클러스터에서는 잠시 거쳐 간 위치도 인정합니다. `rewound`는 끝까지 읽은 뒤여야 합니다.
  en: 'On a practice cluster, also accepts a position held earlier: at any time (`reached`), or after the end (`rewound`).'
group-lag:
  ko: 그룹이 아직 읽지 않은 레코드 수의 합계입니다.
  en: Records that the group has not read, summed over the partitions.

# Of disks and transactions
log-size:
  ko: 복제본의 크기(바이트)입니다.
  en: A replica's size in bytes.
total:
  ko: 모든 복제본의 합계를 봅니다.
  en: Adds up all replicas.
check/log-dirs:
  ko: 브로커의 로그 디렉터리 수입니다. `topic`을 쓰면 그 복제본이 있는 것만 셉니다.
  en: The number of a broker's log directories; with `topic`, those that hold a replica of it.
log-dir:
  ko: 복제본이 있는 로그 디렉터리입니다.
  en: The log directory of a replica.
bytes-per-record:
  ko: 복제본 하나에서 레코드당 디스크 사용량(바이트)입니다.
  en: Bytes on disk per retained record, in one replica.
growth-rate:
  ko: 모든 복제본을 합한 초당 증가량(바이트)입니다.
  en: Bytes per second of all replicas together.
replica-moved:
  ko: 복제본이 다른 로그 디렉터리로 이동을 마쳤습니다.
  en: The replica has finished moving to another log directory.
transaction-state:
  ko: 트랜잭션의 상태입니다.
  en: A transaction's state.
transaction-state/id, transaction-ended/id:
  ko: 프로듀서의 transactional.id입니다.
  en: The producer's transactional.id.
open-transactions:
  ko: 토픽에 열려 있는 트랜잭션의 수입니다.
  en: The number of open transactions in the topic.
hanging:
  ko: 코디네이터가 끝내지 않을 트랜잭션만 셉니다.
  en: Counts only those that no coordinator will end.

# Of a practice cluster's journal
group-read:
  ko: 컨슈머에게 전달된 서로 다른 레코드의 수입니다(연습 클러스터).
  en: The number of distinct records delivered to consumers (practice clusters).
group-read/group:
  ko: 컨슈머 그룹의 ID입니다. 생략하면 모든 컨슈머를 봅니다.
  en: The consumer group's id. Without it, every consumer counts.
group-read/from-start:
  ko: 레코드가 있던 모든 파티션을 시작 오프셋부터 읽었어야 합니다.
  en: Each partition that had records was read from its earliest offset.
group-read/first-time:
  ko: '`since` 이전에 이미 읽은 레코드는 세지 않습니다.'
  en: Records that were already read before `since` do not count.
group-read/assigned:
  ko: '`--partition`처럼 파티션을 직접 지정한 컨슈머만 셉니다.'
  en: Counts only consumers that chose their partition themselves, as with `--partition`.
group-read/from-offset:
  ko: '`--offset`처럼 이 오프셋에서 시작한 읽기만 셉니다.'
  en: Counts only reading that began at this offset, as with `--offset`.
group-read/consumers:
  ko: 레코드를 하나 이상 받은 그룹 멤버의 최소 수입니다. 재시작한 컨슈머는 새 멤버입니다.
  en: The minimum number of group members that each received a record. A restarted consumer is a new member.
commit-by:
  ko: 현재 오프셋을 누가 커밋했는지 검사합니다(연습 클러스터).
  en: Who set the current committed offset (practice clusters).
commit-by/by:
  ko: '`reader`는 직전 레코드를 받은 컨슈머, `other`는 도구 등 그 밖의 클라이언트입니다.'
  en: A `reader` that had received the preceding record, or an `other`, such as a tool.
from-start:
  ko: 앞선 레코드를 모두 받았고, 오프셋 0 이후로 도구가 그룹을 옮기지 않았어야 합니다.
  en: The reader received every earlier record, and no tool has moved the group since it was last at offset 0.
offset-reset:
  ko: 그룹의 오프셋을 그 값으로 재설정했습니다. 그 뒤에 레코드를 더 읽어도 됩니다(연습 클러스터).
  en: The group was reset to this offset, even if it has read on since (practice clusters).
offset-reset/offset:
  ko: 재설정한 오프셋입니다. 나중에 더 큰 오프셋으로 재설정하면 앞의 기록은 사라집니다.
  en: The offset that was set. A later reset to a higher offset replaces it.
offset-reset/partition:
  ko: 파티션 번호입니다. 생략하면 어느 파티션이든 됩니다.
  en: The partition's number. Without it, any partition counts.
commit-after:
  ko: 마지막 결과를 쓴 뒤에, 또는 같은 트랜잭션에서 커밋했습니다(연습 클러스터).
  en: The last commit came after the last result, or in the same transaction (practice clusters).
results:
  ko: 결과를 쓰는 토픽입니다.
  en: The topic of the results.
first:
  ko: 처음으로 되돌린 뒤의 첫 커밋도 결과를 쓴 다음이어야 합니다.
  en: The first commit since the last reset to the start also came after a result.
commit-after/every:
  ko: 어느 커밋도 결과보다 앞서지 않았어야 합니다.
  en: No commit covered more records than there were results.
creation-stalled:
  ko: 활성 컨트롤러가 없을 때 토픽 생성을 시도한 횟수입니다(연습 클러스터).
  en: Attempts to create the topic while there was no active controller (practice clusters).
created-after-failover:
  ko: 새 컨트롤러가 선출된 뒤, 멈춘 노드가 돌아오기 전에 토픽을 만들었습니다(연습 클러스터).
  en: The topic was created after a controller failover, before the lost node returned (practice clusters).
topic-inherited:
  ko: 파티션 수, 복제 계수, 배치를 지정하지 않고 토픽을 만들었습니다(연습 클러스터).
  en: The topic was created without a partition count, replication factor or assignment (practice clusters).
created-explicitly:
  ko: 토픽이 있고, 프로듀서나 컨슈머 때문에 자동 생성된 것이 아닙니다(연습 클러스터).
  en: The topic exists, and was not auto-created for a producer or consumer (practice clusters).
changed-in-place:
  ko: 토픽을 삭제한 적이 없거나, 다시 만든 뒤에 변경했습니다(연습 클러스터).
  en: The topic was never deleted, or was changed after it was created again (practice clusters).
changed-in-place/what:
  ko: 파티션 추가, 설정 변경, 복제본 재할당 중 하나입니다.
  en: Adding partitions, changing settings or reassigning replicas.
in-order:
  ko: 두 작업을 모두 했다면, `first` 뒤에 `then`을 한 번 이상 했어야 합니다(연습 클러스터).
  en: Once both actions have been taken, `then` came after `first` at least once (practice clusters).
in-order/first:
  ko: 먼저 할 작업입니다.
  en: The action that comes first.
in-order/then:
  ko: 그 뒤에 할 작업입니다.
  en: The action that follows it.
in-order/while-down:
  ko: 브로커가 멈춰 있는 동안 한 `then`만 인정합니다.
  en: Counts `then` only while a broker is down.
records-sent:
  ko: 브로커가 받아들인 레코드의 수입니다(연습 클러스터).
  en: The number of records that the brokers accepted (practice clusters).
acks:
  ko: 이 acks로 보낸 레코드만 셉니다.
  en: Counts only records sent with these acks.
recompressed:
  ko: 브로커가 다시 압축한 레코드만 셉니다.
  en: Counts only records that the broker recompressed.
records-sent/refused:
  ko: 거부된 레코드를 셉니다. `true`나 오류 이름(NOT_ENOUGH_REPLICAS)을 씁니다.
  en: 'Counts refusals instead: `true`, or an error name (NOT_ENOUGH_REPLICAS).'
records-deleted:
  ko: 로그의 앞부분이 삭제된 횟수입니다(연습 클러스터).
  en: How often the start of a log was deleted (practice clusters).
records-deleted/by:
  ko: 보존 정책과 삭제 요청 중 무엇이 지웠는지 지정합니다.
  en: Whether retention or a request deleted it.
broker-event:
  ko: 브로커가 멈추거나 시작되는 등의 일이 일어난 횟수입니다(연습 클러스터).
  en: How often a broker was stopped, started and so on (practice clusters).
what:
  ko: 셀 이벤트의 종류입니다.
  en: The kinds of event to count.
leader-elected:
  ko: 리더가 바뀐 횟수입니다. `topic`이 없으면 활성 컨트롤러를 봅니다(연습 클러스터).
  en: The number of leader changes; without `topic`, of the active controller (practice clusters).
cause:
  ko: 선출 원인입니다. `preferred`는 요청한 선출, `balanced`는 컨트롤러의 자동 선출입니다.
  en: Why the leader changed. `preferred` is a requested election, and `balanced` the controller's own.
transaction-ended:
  ko: 끝난 트랜잭션의 수입니다(연습 클러스터).
  en: The number of transactions that ended (practice clusters).
how:
  ko: 트랜잭션이 끝난 방식입니다.
  en: How they ended.

# Of answers
answer:
  ko: '`answers`에 있는 답의 ID입니다.'
  en: The id of one of the `answers`.
answer-given:
  ko: 학습자가 답을 입력했습니다.
  en: The learner has answered.
answer-text:
  ko: 입력하거나 고른 답입니다. 따옴표와 앞에 붙은 레이블은 무시합니다.
  en: The text that was entered or chosen. Quotes and a leading label are ignored.
case:
  ko: '`exact`면 대소문자를 구분합니다.'
  en: '`exact` makes it case-sensitive.'
answer-number:
  ko: 입력한 숫자입니다.
  en: The number that was entered.
answer-fact:
  ko: 답이 클러스터의 실제 값과 같습니다.
  en: The answer matches a fact of the cluster.
fact:
  ko: 클러스터에서 읽을 값입니다.
  en: The value to read from the cluster.
tolerance:
  ko: 허용 오차입니다(0.5 또는 5%).
  en: 'The accepted difference: 0.5, or 5%.'

# Steps
create-topic:
  ko: 토픽을 만듭니다. 파티션 수와 복제 계수의 기본값은 1입니다.
  en: Creates a topic, by default with one partition and one replica.
replicas:
  ko: '파티션마다 복제본을 둘 브로커입니다. 맨 앞이 리더입니다. 예: [[1, 2], [2, 3]]'
  en: 'The brokers of each partition, its leader first: [[1, 2], [2, 3]].'
create-topic/config:
  ko: 토픽 설정입니다.
  en: Topic configs.
delete-topic:
  ko: 토픽을 삭제하고 사라질 때까지 기다립니다.
  en: Deletes a topic and waits until it is gone.
produce:
  ko: 레코드를 씁니다. 키, 값, 헤더의 `{i}`는 0부터 세는 레코드 번호입니다.
  en: Writes records. In keys, values and headers, `{i}` is the record's number, from 0.
produce/records:
  ko: 레코드 수, 또는 값이나 `{ key, value, headers }`의 목록입니다.
  en: The number of records, or a list of values or of `{ key, value, headers }`.
produce/value:
  ko: 레코드의 값입니다. 기본값은 `record-{i}`이고, JSON의 여는 중괄호는 `{{`로 씁니다.
  en: The records' value, by default `record-{i}`. Write the opening brace of JSON as `{{`.
produce/partition, records/partition:
  ko: 레코드를 쓸 파티션입니다. 생략하면 파티셔너가 정합니다.
  en: The partition to write to. Without it, the partitioner chooses.
headers:
  ko: 레코드에 붙일 헤더의 이름과 값입니다.
  en: Names and values of the record's headers.
mark:
  ko: 이 번호의 레코드는 값이 `poison`이 됩니다.
  en: The record of this number gets the value `poison`.
special:
  ko: 키나 값을 따로 정할 레코드입니다.
  en: Records with a key or value of their own.
record:
  ko: 레코드 번호(0부터)입니다.
  en: The record's number, from 0.
pieces:
  ko: 문자열을 조각내어 몇몇 레코드의 `{piece}` 자리에 넣습니다.
  en: Cuts a text into pieces, which replace `{piece}` in a few records.
pieces/of:
  ko: 조각낼 문자열입니다.
  en: The text to cut.
count:
  ko: 조각 수입니다. 기본값은 3입니다.
  en: The number of pieces. Default 3.
sum:
  ko: 모든 레코드의 `{amount}`를 더한 값입니다.
  en: What the `{amount}` of all records adds up to.
produce/time:
  ko: 첫 레코드의 타임스탬프(epoch 밀리초)입니다.
  en: The first record's timestamp, in milliseconds since 1970.
produce/every:
  ko: 타임스탬프 간격(밀리초)입니다. 기본값은 1000입니다.
  en: Milliseconds between timestamps. Default 1000.
produce/transaction:
  ko: 트랜잭션으로 쓰고 이렇게 끝냅니다. `setup`에서는 적용되지 않습니다.
  en: Writes in a transaction that ends like this. Not in a setup.
produce/refused:
  ko: 클러스터가 레코드를 거부해야 합니다. `setup`에서는 적용되지 않습니다.
  en: The cluster must reject the records. Not in a setup.
config, producer, consumer:
  ko: librdkafka 클라이언트 설정입니다. `setup`에서는 적용되지 않습니다.
  en: librdkafka settings of the client. Not in a setup.
consume:
  ko: 그룹에 참여해 커밋된 오프셋부터 읽고 나갑니다.
  en: Joins a group, reads from its committed offsets, and leaves.
records:
  ko: 읽을 레코드 수입니다. 생략하면 모두 읽습니다.
  en: 'How many records to read. Default: all.'
consume/commit:
  ko: 커밋 방식입니다. 기본값 `manual`은 마지막에 한 번 커밋합니다.
  en: How it commits. The default, `manual`, commits once at the end.
consume/from:
  ko: 커밋이 없을 때 시작할 위치입니다. 기본값은 `earliest`입니다.
  en: Where a new group starts. Default `earliest`.
consume/partitions:
  ko: 그룹에 참여하지 않고 직접 할당할 파티션입니다.
  en: Partitions that it assigns itself, without joining the group.
metadata:
  ko: '`partitions`를 쓸 때 수동 커밋에 붙일 메타데이터입니다.'
  en: With `partitions`, the metadata of its manual commit.
copy:
  ko: 한 토픽을 읽어 같은 키와 값을 다른 토픽에 씁니다.
  en: Reads one topic as a group member, and writes the same keys and values to another.
copy/from:
  ko: 읽을 토픽입니다.
  en: The topic to read.
copy/to:
  ko: 쓸 토픽입니다.
  en: The topic to write.
copy/commit:
  ko: 쓰기를 기준으로 언제 커밋할지 정합니다. 기본값은 `after`입니다.
  en: When it commits, relative to the writes. Default `after`.
step/commit:
  ko: 읽지 않고 오프셋을 커밋합니다. `setup`에서 컨슈머 그룹을 준비할 때 씁니다.
  en: Commits offsets without reading. In a setup, this prepares a consumer group.
commit/partition:
  ko: '`offset`을 커밋할 파티션입니다. 기본값은 0입니다.'
  en: The partition of `offset`. Default 0.
commit/offset:
  ko: 그룹이 다음에 읽을 오프셋입니다.
  en: The offset that the group reads next.
offsets:
  ko: 0번 파티션부터 차례로 커밋할 오프셋입니다.
  en: The offsets of the partitions 0, 1 and so on.
console, run:
  ko: 터미널에서 실행할 명령입니다. `--bootstrap-server`는 생략해도 됩니다.
  en: A command for the terminal. `--bootstrap-server` may be left out.
console/input:
  ko: 명령의 표준 입력입니다.
  en: The command's standard input.
background:
  ko: 다음 작업을 진행하는 동안 계속 실행합니다.
  en: Keeps it running during the following steps.
seconds:
  ko: 명령의 제한 시간(초)입니다. 기본값은 30입니다.
  en: The command's time limit in seconds. Default 30.
console/until:
  ko: '`idle`이면 더 읽을 레코드가 없을 때 Ctrl+C로 끝냅니다.'
  en: '`idle` ends it with Ctrl+C once it has read all there is.'
may-fail:
  ko: 명령이 실패해도 계속합니다.
  en: Continues even if the command fails.
interrupt:
  ko: 이 순번의 백그라운드 명령을 Ctrl+C로 끝냅니다.
  en: Ends the background command of this number with Ctrl+C.
step/answer:
  ko: 학습자처럼 답을 입력합니다.
  en: Enters an answer as a learner would.
answer/value:
  ko: 입력할 답입니다.
  en: What to enter.
plus:
  ko: 일부러 틀리도록 실제 값에 더할 수입니다.
  en: Added to the fact, to make the answer wrong on purpose.
file:
  ko: 터미널의 폴더에 파일을 만듭니다. `setup`에서 데이터 파일을 줄 때 씁니다.
  en: Creates a file in the terminal's folder. In a setup, this gives the learner a data file.
path:
  ko: 파일의 상대 경로입니다.
  en: The file's relative path.
file/text:
  ko: 파일 내용입니다. 여는 중괄호는 `{{`로 씁니다.
  en: The file's content. Write an opening brace as `{{`.
stop-broker:
  ko: 브로커를 정상 종료합니다(SIGTERM).
  en: Shuts a broker down cleanly (SIGTERM).
kill-broker:
  ko: 브로커를 강제 종료합니다(SIGKILL).
  en: Kills a broker (SIGKILL).
hang-broker:
  ko: 연결은 둔 채 브로커가 응답하지 않게 합니다(SIGSTOP).
  en: Freezes a broker while its connections stay open (SIGSTOP).
start-broker:
  ko: 멈춘 브로커를 기존 데이터로 다시 시작합니다.
  en: Restarts a broker with its data, or resumes a frozen one.
slow-broker:
  ko: 브로커의 응답과 복제를 지연시킵니다.
  en: Delays a broker's responses and replication.
slow-broker/by:
  ko: 지연 시간(밀리초)입니다.
  en: The delay in milliseconds.
cut-off-broker:
  ko: 브로커와 다른 노드 사이의 네트워크를 끊습니다.
  en: Cuts a broker off from the other nodes.
heal-broker:
  ko: 브로커의 네트워크 단절과 지연을 해제합니다.
  en: Reconnects a broker, and ends its delay.
advance:
  ko: 클러스터의 시간을 앞으로 돌립니다(30s, 10m, 2h, 7d).
  en: Advances the cluster's time (30s, 10m, 2h, 7d).
wait:
  ko: 조건이 참이 될 때까지 기다립니다.
  en: Waits until a check holds.
for:
  ko: 기다릴 조건입니다.
  en: The check to wait for.
wait/at-most:
  ko: 최대 대기 시간입니다. 기본값은 10m입니다.
  en: The longest wait. Default 10m.

# Programming labs
program:
  ko: 프로그램이 쓸 토픽과 그룹, 실행 중에 일어날 장애입니다.
  en: The topics and group of the learner's program, and the failures of a run.
program/input:
  ko: 실습이 주문을 보내는 토픽입니다.
  en: The topic to which the lab sends orders.
output:
  ko: 프로그램이 결과를 쓰는 토픽입니다.
  en: The topic to which the program writes results.
dead-letters:
  ko: 형식이 잘못된 주문을 보낼 토픽입니다.
  en: The topic for malformed orders.
passed-by-starters:
  ko: 더 이상 쓰이지 않습니다. 지우세요.
  en: No longer has any effect. Remove it.
teaches:
  ko: 이 실습이 가르치는 규칙입니다. 지정하면 실행을 측정해 부분 점수를 주며, 이 규칙을 지킨 만큼만 점수를 받습니다.
  en: The rules that the lab teaches. With them, runs earn measured partial credit, as far as they keep these rules.
teaches/rule:
  ko: 시작 코드가 어기는 규칙입니다.
  en: A rule that the starter breaks.
starter-keeps:
  ko: 시작 코드가 그대로도 이 규칙을 지키는 정도(0~0.9)입니다. 이를 넘는 부분만 점수가 됩니다.
  en: How much of the rule the unchanged starter keeps, from 0 to 0.9. Only what exceeds it earns credit.
rounds:
  ko: 실행 중에 차례로 일어날 장애입니다.
  en: The failures of a run, in order.
program/exercise:
  ko: 코스의 주문 대신 쓸 입력과, 모범 답안으로 기록한 결과입니다.
  en: Your own input in place of the course's orders, with the recorded results of a model solution.
exercise/compare:
  ko: 레코드마다(`each`), 키마다 마지막 값만(`last`), 또는 전체를(`all`) 비교합니다.
  en: Compares the results of `each` record, the `last` value of each key, or `all` results together.
exercise/samples:
  ko: 입력을 생성할 예시입니다. 한 줄이 레코드 하나입니다.
  en: The samples from which inputs are generated, one record on each line.
exercise/more-outputs:
  ko: 프로그램이 결과를 쓰는 다른 토픽입니다.
  en: Further topics to which the program writes results.
exercise/any-group:
  ko: 프로그램이 어떤 그룹 ID를 써도 됩니다.
  en: The program may use any group id.
exercise/any-start:
  ko: 컨슈머가 읽기 시작한 뒤에 입력을 보내므로 `latest`에서 시작해도 됩니다.
  en: The input is sent once the consumer is reading, so it may start at `latest`.
exercise/text-keys:
  ko: 결과의 키를 문자열로 직렬화해야 합니다.
  en: The keys of results must be serialized as strings.
exercise/free:
  ko: 어떤 값이어도 되는 항목입니다. `partition`, `key`, `value.time`, `header.id`처럼 씁니다.
  en: The parts of a result that may have any value, such as `partition`, `key`, `value.time` or `header.id`.
exercise/varying:
  ko: 모범 답안을 두 번 실행했을 때 달랐던 항목입니다.
  en: The parts that differed between two runs of the model solution.
exercise/observed:
  ko: 브로커가 본 모범 답안의 클라이언트 동작입니다.
  en: What the broker saw of the model solution's clients.
exercise/required:
  ko: 규칙 `clients`가 클라이언트에 요구하는 조건입니다.
  en: What the rule `clients` requires of a program's clients.
observed/members, required/members:
  ko: 한 그룹에 동시에 있어야 하는 최소 컨슈머 수입니다. 0이면 그룹에 참여하지 않습니다.
  en: The least number of consumers in one group at a time. With 0, none joins a group.
observed/assignor, required/assignor:
  ko: 파티션 할당 전략입니다. `broker`는 `group.protocol=consumer`입니다.
  en: The partition assignor. `broker` means `group.protocol=consumer`.
observed/commits, required/commits:
  ko: 커밋 시점입니다. `prompt`는 기본 자동 커밋보다 빨라야 하고, `manual`은 짧은 주기의 커밋도 허용하지 않습니다.
  en: When commits come. `prompt` is sooner than default auto-commit, and `manual` also rules out short intervals.
observed/start, required/start:
  ko: 컨슈머가 토픽의 끝부터 읽기 시작합니다. `any-start`가 필요합니다.
  en: The consumer starts at the end of the topic. It needs `any-start`.
observed/idle, required/idle:
  ko: 입력이 한동안 없어도 컨슈머가 계속 읽습니다.
  en: The consumer keeps reading after a pause in the input.
observed/commit-every, required/commit-every:
  ko: 레코드를 이만큼 처리할 때마다 커밋합니다.
  en: The number of records from one commit to the next.
observed/keys, required/keys:
  ko: 레코드에 키가 있는지 정합니다.
  en: Whether the records have keys.
observed/acks, required/acks:
  ko: 프로듀서의 acks입니다. `none`은 0, `leader`는 1입니다.
  en: The producer's acks. `none` is 0, and `leader` is 1.
observed/idempotence, required/idempotence:
  ko: 멱등성 프로듀서로 씁니다.
  en: The producer is idempotent.
observed/compression, required/compression:
  ko: 압축 방식입니다.
  en: The compression codec.
observed/transactions, required/transactions:
  ko: 트랜잭션 안에서 씁니다.
  en: Records are written in transactions.
exercise/inputs:
  ko: 기록한 입력과 결과입니다. 일부 결과는 학습자에게 공개하지 않습니다.
  en: The recorded inputs with their results, some of which learners never see.
inputs/records:
  ko: 입력 토픽에 보낼 레코드입니다.
  en: The records that are sent to the input topic.
inputs/results, records/results:
  ko: 모범 답안이 쓴 레코드입니다.
  en: The records that the model solution wrote.
program/starters:
  ko: 학습자가 처음 받는 프로그램입니다. 없는 언어에는 뼈대 코드를 줍니다.
  en: The programs that learners start from. Other languages get a skeleton.
starters/java, starters/python, starters/csharp, starters/node:
  ko: 이 언어로 쓴 시작 코드입니다.
  en: The starter's source in this language.
program/model:
  ko: 모범 답안의 `app.js`입니다. 학습자에게는 보이지 않습니다.
  en: The `app.js` of the model solution. Learners never see it.
program-rule:
  ko: 프로그램의 최근 실행이 규칙을 지킵니다. 프로그래밍 실습 전용입니다.
  en: The program's latest run satisfies a rule. Only in programming labs.
run-program:
  ko: 학습자의 프로그램을 시뮬레이션합니다. 프로그래밍 실습 전용입니다.
  en: Simulates a learner's program. Only in programming labs.
read:
  ko: 파티션을 받는 방법입니다.
  en: How it gets its partitions.
send:
  ko: 쓰기의 응답을 언제 기다릴지 정합니다.
  en: When it waits for its writes.
on-error:
  ko: 쓰기에 실패했을 때의 동작입니다.
  en: What it does after a failed write.
run-program/result:
  ko: 결과 값의 형식입니다.
  en: The form of its results.
hang:
  ko: 언제 멈춰 버리는지 정합니다.
  en: When it hangs.
on-timeout:
  ko: 플러시가 늦어질 때의 동작입니다.
  en: What it does when a flush takes too long.
run-program/commit:
  ko: 언제 커밋할지 정합니다.
  en: When it commits.
period-ms:
  ko: 주기적 커밋의 간격입니다.
  en: The interval of periodic commits.
run-program/offset:
  ko: 어느 오프셋을 커밋할지 정합니다.
  en: Which offset it commits.
on-revoke:
  ko: 파티션을 회수당할 때의 동작입니다.
  en: What it does when partitions are revoked.
slow:
  ko: 오래 걸리는 주문의 처리 방법입니다.
  en: How it handles a slow order.
malformed:
  ko: 형식이 잘못된 주문의 처리 방법입니다.
  en: How it handles a malformed order.
dedupe:
  ko: 중복을 알아내는 방법입니다.
  en: How it recognises duplicates.
run-program/transaction:
  ko: 트랜잭션 사용 방법입니다.
  en: How it uses transactions.
on-abort:
  ko: 트랜잭션을 중단한 뒤의 동작입니다.
  en: What it does after an aborted transaction.

# An instructor's incident
own-incident/kind:
  ko: '`incident`입니다.'
  en: Always `incident`.
own-incident/title:
  ko: 증상을 적습니다. 원인이 드러나면 안 됩니다.
  en: Names the symptom, and must not give the cause away.
own-incident/section:
  ko: 관련된 절입니다("4.6"). 학습자에게 보이므로 힌트가 됩니다.
  en: A related section of the course, such as "4.6". Learners see it, so it is a hint.
own-incident/based-on:
  ko: 복사한 코스 장애 대응 실습의 ID입니다.
  en: The id of the course's incident that was copied.
own-incident/cause:
  ko: 장애의 원인입니다. 생략하면 `based-on`의 원인 중에서 학습자마다 뽑습니다.
  en: What went wrong. Without it, each learner draws a cause of `based-on`.
own-incident/minutes-before:
  ko: 원인이 티켓 접수 몇 분 전에 발생하는지 정합니다(10~90).
  en: How many minutes before the ticket the cause strikes, from 10 to 90.
own-incident/producer:
  ko: 프로듀서 서비스의 이름입니다.
  en: The name of the producing service.
own-incident/second-producer:
  ko: 두 번째 프로듀서 서비스의 이름입니다. 일부 원인에만 쓰입니다.
  en: The name of a second producing service, which only some causes have.
own-incident/consumer:
  ko: 컨슈머 서비스의 이름입니다.
  en: The name of the consuming service.
own-incident/topic:
  ko: 업무 토픽의 이름입니다.
  en: The name of the business topic.
own-incident/other-topic:
  ko: 디스크를 채웠거나 오타로 만들어진 토픽의 이름입니다.
  en: The name of the topic that filled a disk, or that a typo created.
own-incident/group:
  ko: 컨슈머 그룹의 ID입니다.
  en: The id of the consumer group.
own-incident/ticket:
  ko: 학습자가 처음에 읽는 신고나 알림입니다. 입력한 그대로 표시됩니다.
  en: The report or the alert that learners read first, as plain text.
own-incident/postmortem:
  ko: 해설에서만 보여 주는 글입니다(Markdown).
  en: What only the review shows, in Markdown.
