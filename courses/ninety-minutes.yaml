# A first failover, cabling, a hardware repair, diagnosis, a team incident and a small design, for beginners.
# The core course begins with the same labs.
# Each lab's minutes are the level's estimated duration. The required labs leave time for the introduction.
title: { en: "High availability in 90 minutes", de: "Hochverfügbarkeit in 90 Minuten" }
rule: best
activities:
  - { lab: 00-first-five-minutes, introduction: why-clusters, minutes: 5, weight: 0 }
  - { lab: 51-cable-the-cluster, minutes: 7, weight: 0 }
  - { lab: 61-replace-a-drive, minutes: 5, weight: 0 }
  - { lab: 02-two-of-everything, minutes: 10 }
  - { lab: 03-one-road-too-few, minutes: 10 }
  - { lab: 66-overnight-work, minutes: 15, teams: 3, weight: 0 }
  - { lab: 63-dead-storage-path, minutes: 15, optional: true, weight: 0 }
  - { lab: 55-design-small-office, minutes: 30 }
