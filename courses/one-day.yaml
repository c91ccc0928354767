# A one-day introduction for administrators who know Exchange Server 2003 but have not run a cluster.
# Each lab's minutes include its briefing and debrief. A required case with weight 0 is for practice.
title: { en: "Exchange clusters in one day", de: "Exchange-Cluster an einem Tag" }
rule: best
activities:
  - lab: 00-first-five-minutes
    teaching: 15
    introduction: why-clusters
    start: "09:15"
    minutes: 10
    weight: 0
  - lab: 51-cable-the-cluster
    teaching: 10
    introduction: hardware
    start: "09:35"
    minutes: 15
    weight: 0
  - lab: 52-prepare-the-nodes
    teaching: 10
    introduction: cluster-service
    start: "10:00"
    minutes: 15
    weight: 0
  - { lab: 53-create-the-cluster, start: "10:15", minutes: 15, weight: 0 }
  - lab: 54-install-exchange
    breakBefore: 15
    teaching: 10
    introduction: exchange
    start: "10:55"
    minutes: 15
    weight: 0
  - lab: 04-first-virtual-server
    start: "11:10"
    minutes: 25
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Wait until the node has rejoined before you move a group."
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Verschieben Sie Gruppen erst, wenn der Knoten wieder beigetreten ist."
  - { lab: 01-first-cluster, minutes: 55, optional: true, weight: 0 }
  - { lab: 02-two-of-everything, teaching: 10, introduction: redundancy, start: "11:45", minutes: 15 }
  - { lab: 03-one-road-too-few, start: "12:00", minutes: 15 }
  - quiz: { en: "Hardware and the Cluster service", de: "Hardware und Clusterdienst" }
    breakBefore: 60
    start: "13:15"
    minutes: 15
    questions: 8
    topics: [70-223.prepare-hardware, 70-223.cluster-service]
  - { lab: 05-a-log-that-lies, teaching: 10, introduction: quorum, start: "13:40", minutes: 20, weight: 0 }
  - { lab: 14-the-wizard-does-it, minutes: 25, optional: true, weight: 0 }
  - lab: 07-three-and-one
    teaching: 10
    introduction: failover-design
    start: "14:10"
    minutes: 25
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE4 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE4 has failed. Check the System log to see how it recovers."
          de: "Der Clusterdienst auf NODE4 ist ausgefallen. Prüfen Sie im Systemprotokoll, wie er wiederhergestellt wird."
  - { lab: 15-in-a-ring, minutes: 25, optional: true, weight: 0 }
  - lab: 27-not-arrived
    breakBefore: 15
    teaching: 15
    introduction: troubleshooting-clusters
    start: "15:05"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 28-the-red-light, minutes: 25, optional: true, weight: 0 }
  - lab: 36-fifteen-minutes
    teaching: 10
    introduction: on-call
    start: "15:45"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { exam: clusters-in-brief, breakBefore: 10, start: "16:20", weight: 3 }
