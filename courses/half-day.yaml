# The module on current failover clusters, which needs no other. The first case is for practice.
title: { en: "Today’s clusters in half a day", de: "Heutige Cluster an einem halben Tag" }
rule: best
activities:
  - { lab: 68-validate-and-create, teaching: 20, introduction: current-clusters, minutes: 25, weight: 0 }
  - { lab: 69-two-nodes-and-a-witness, minutes: 20 }
  - { lab: 70-patch-with-a-drain, minutes: 25 }
  - { lab: 71-failed-witness, breakBefore: 15, minutes: 30, weight: 0 }
  - { lab: 72-lost-site, minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 73-quarantined-node, minutes: 30, onYourOwn: true, answerHint: false }
