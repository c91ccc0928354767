# The core course, which solo learners also follow. Each break begins a part, and the first part is the
# 90-minute plan. Each lab's minutes are the level's estimated duration. The year's are for its first quarter.
title: { en: "The core course in four hours", de: "Der Grundkurs in vier Stunden" }
rule: best
activities:
  - { lab: 00-first-five-minutes, introduction: why-clusters, minutes: 5, weight: 0 }
  - { lab: 51-cable-the-cluster, minutes: 7, weight: 0 }
  - { lab: 61-replace-a-drive, minutes: 5, weight: 0 }
  - { lab: 02-two-of-everything, teaching: 5, introduction: redundancy, minutes: 10 }
  - { lab: 03-one-road-too-few, minutes: 10 }
  - { lab: 66-overnight-work, minutes: 15, teams: 3, weight: 0 }
  - { lab: 63-dead-storage-path, minutes: 15, optional: true, weight: 0 }
  - { lab: 55-design-small-office, minutes: 30 }

  - lab: 52-prepare-the-nodes
    breakBefore: 15
    teaching: 5
    introduction: cluster-service
    minutes: 8
    weight: 0
  - { lab: 53-create-the-cluster, minutes: 9, weight: 0 }
  - { lab: 54-install-exchange, teaching: 5, introduction: exchange, minutes: 7, weight: 0 }
  - { lab: 04-first-virtual-server, minutes: 10 }

  - { lab: 05-a-log-that-lies, breakBefore: 15, teaching: 5, introduction: quorum, minutes: 10, weight: 0 }
  - lab: 06-somebody-elses-cluster
    teaching: 5
    introduction: troubleshooting-clusters
    minutes: 25
    weight: 0
  - { lab: 75-one-technician, teaching: 5, introduction: on-call, minutes: 15, weight: 0 }
  - { lab: 55-design-small-office.year, design: own, minutes: 30, weight: 0 }
