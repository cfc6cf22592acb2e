# yaml-language-server: $schema=../schemas/plan.schema.json
id: three-days
title: { ko: "3일 기업 교육", en: "3-day company course" }
description:
  ko: "프로듀서, 컨슈머와 복제, 운영을 하루씩 실습하고 마지막 날에 수료 평가를 봅니다."
  en: "A hands-on day each on producers, consumers and replication, and operations, with a final assessment."
period: day

categories:
  quizzes: { title: { ko: "퀴즈", en: "Quizzes" }, weight: 20 }
  labs: { title: { ko: "실습", en: "Labs" }, weight: 40 }
  exams: { title: { ko: "시험", en: "Exams" }, weight: 40 }

completion: { total: 70 }

assignments:
  - { period: 1, category: labs, lab: first-event }
  - { period: 1, category: labs, lab: who-is-who }
  - { period: 1, category: labs, lab: six-partitions }
  - { period: 1, category: labs, lab: same-key-same-partition }
  - { period: 1, category: quizzes, quiz: 3 }
  - { period: 2, category: labs, lab: share-the-load }
  - { period: 2, category: labs, lab: manual-commit }
  - { period: 2, category: labs, lab: reset-to-timestamp }
  - { period: 2, category: labs, lab: lose-a-leader }
  - { period: 2, category: quizzes, quiz: 4 }
  - { period: 3, category: labs, lab: retention-deletes }
  - { period: 3, category: labs, lab: controller-failover }
  - { period: 3, category: labs, lab: capacity }
  - period: 3
    category: exams
    exam:
      title: { ko: "수료 평가", en: "Final assessment" }
      chapters: [1, 2, 3, 4, 5, 7, 8, 9]
      questions-per-chapter: 2
      minutes: 40
