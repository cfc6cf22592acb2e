# yaml-language-server: $schema=../schemas/plan.schema.json
id: self-paced
title: { ko: "자율 학습", en: "Self-paced" }
description:
  ko: "마감과 응시 횟수 제한 없이 장마다 실습 하나와 퀴즈를 각자 속도에 맞춰 진행합니다."
  en: "A lab and a quiz for each chapter, with no due dates and unlimited attempts."

categories:
  quizzes: { title: { ko: "퀴즈", en: "Quizzes" }, weight: 50 }
  labs: { title: { ko: "실습", en: "Labs" }, weight: 50 }

completion: { each: 70 }

assignments:
  - { category: labs, lab: first-event }
  - { category: quizzes, quiz: 1 }
  - { category: labs, lab: who-is-who }
  - { category: quizzes, quiz: 2 }
  - { category: labs, lab: same-key-same-partition }
  - { category: quizzes, quiz: 3 }
  - { category: labs, lab: share-the-load }
  - { category: quizzes, quiz: 4 }
  - { category: labs, lab: lose-a-leader }
  - { category: quizzes, quiz: 5 }
  - { category: labs, lab: cli-roundtrip }
  - { category: quizzes, quiz: 6 }
  - { category: labs, lab: retention-deletes }
  - { category: quizzes, quiz: 7 }
  - { category: labs, lab: controller-failover }
  - { category: quizzes, quiz: 8 }
  - { category: labs, lab: capacity }
  - { category: quizzes, quiz: 9 }
