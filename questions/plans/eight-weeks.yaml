# yaml-language-server: $schema=../schemas/plan.schema.json
id: eight-weeks
title: { ko: "8주 집중 과정", en: "8-week course" }
description:
  ko: "7주 동안 모든 장의 퀴즈와 핵심 실습을 마치고 8주차에 기말고사를 봅니다."
  en: "All chapter quizzes and the core labs in seven weeks, then a final exam."
period: week

categories:
  quizzes: { title: { ko: "퀴즈", en: "Quizzes" }, weight: 20, drop-lowest: 1 }
  labs: { title: { ko: "실습", en: "Labs" }, weight: 30, drop-lowest: 1 }
  exams: { title: { ko: "시험", en: "Exams" }, weight: 50 }

completion: { total: 60 }

assignments:
  - { period: 1, category: labs, lab: first-event }
  - { period: 1, category: quizzes, quiz: 1, attempts: 3 }
  - { period: 1, category: labs, lab: who-is-who }
  - { period: 1, category: quizzes, quiz: 2, attempts: 3 }
  - { period: 2, category: labs, lab: six-partitions }
  - { period: 2, category: labs, lab: same-key-same-partition }
  - { period: 2, category: quizzes, quiz: 3, attempts: 3 }
  - { period: 3, category: labs, lab: share-the-load }
  - { period: 3, category: labs, lab: manual-commit }
  - { period: 3, category: quizzes, quiz: 4, attempts: 3 }
  - { period: 4, category: labs, lab: preferred-leaders }
  - { period: 4, category: labs, lab: lose-a-leader }
  - { period: 4, category: quizzes, quiz: 5, attempts: 3 }
  - { period: 5, category: labs, lab: cli-roundtrip }
  - { period: 5, category: quizzes, quiz: 6, attempts: 3 }
  - { period: 5, category: labs, lab: retention-deletes }
  - { period: 5, category: quizzes, quiz: 7, attempts: 3 }
  - { period: 6, category: labs, lab: three-node-cluster }
  - { period: 6, category: labs, lab: controller-failover }
  - { period: 6, category: quizzes, quiz: 8, attempts: 3 }
  - { period: 7, category: labs, lab: capacity }
  - { period: 7, category: quizzes, quiz: 9, attempts: 3 }
  - period: 8
    category: exams
    exam:
      title: { ko: "기말고사", en: "Final exam" }
      chapters: [1, 2, 3, 4, 5, 6, 7, 8, 9]
      questions-per-chapter: 3
      minutes: 70
