# yaml-language-server: $schema=../schemas/plan.schema.json
id: fifteen-weeks
title: { ko: "15주 정규 학기", en: "15-week semester" }
description:
  ko: "매주 실습, 장마다 퀴즈, 8주차 중간고사와 15주차 기말고사로 구성됩니다."
  en: "Weekly labs, a quiz for each chapter, a midterm in week 8 and a final in week 15."
period: week

categories:
  quizzes: { title: { ko: "퀴즈", en: "Quizzes" }, weight: 20, drop-lowest: 1 }
  labs: { title: { ko: "실습", en: "Labs" }, weight: 30, drop-lowest: 2 }
  exams: { title: { ko: "시험", en: "Exams" }, weight: 50 }

completion: { total: 60 }

assignments:
  - { period: 1, category: labs, lab: first-event }
  - { period: 1, category: labs, lab: two-readers }
  - { period: 1, category: quizzes, quiz: 1, attempts: 3 }
  - { period: 2, category: labs, lab: who-is-who }
  - { period: 2, category: labs, lab: kraft-evidence }
  - { period: 2, category: quizzes, quiz: 2, attempts: 3 }
  - { period: 3, category: labs, lab: six-partitions }
  - { period: 3, category: labs, lab: same-key-same-partition }
  - { period: 4, category: labs, lab: not-enough-replicas }
  - { period: 4, category: quizzes, quiz: 3, attempts: 3 }
  - { period: 5, category: labs, lab: share-the-load }
  - { period: 6, category: labs, lab: reset-to-timestamp }
  - { period: 7, category: labs, lab: manual-commit }
  - { period: 7, category: quizzes, quiz: 4, attempts: 3 }
  - period: 8
    category: exams
    exam:
      title: { ko: "중간고사", en: "Midterm exam" }
      chapters: [1, 2, 3, 4]
      questions-per-chapter: 6
      minutes: 60
  - { period: 9, category: labs, lab: preferred-leaders }
  - { period: 9, category: labs, lab: lose-a-leader }
  - { period: 9, category: quizzes, quiz: 5, attempts: 3 }
  - { period: 10, category: labs, lab: reachable-broker }
  - { period: 10, category: labs, lab: cli-roundtrip }
  - { period: 10, category: quizzes, quiz: 6, attempts: 3 }
  - { period: 11, category: labs, lab: two-listeners }
  - { period: 11, category: labs, lab: retention-deletes }
  - { period: 12, category: labs, lab: topic-override }
  - { period: 12, category: quizzes, quiz: 7, attempts: 3 }
  - { period: 13, category: labs, lab: three-node-cluster }
  - { period: 13, category: labs, lab: controller-failover }
  - { period: 13, category: quizzes, quiz: 8, attempts: 3 }
  - { period: 14, category: labs, lab: capacity }
  - { period: 14, category: labs, lab: measure-growth }
  - { period: 14, category: quizzes, quiz: 9, attempts: 3 }
  - period: 15
    category: exams
    exam:
      title: { ko: "기말고사", en: "Final exam" }
      chapters: [5, 6, 7, 8, 9]
      questions-per-chapter: 5
      minutes: 60
