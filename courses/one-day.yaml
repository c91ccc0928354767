# A one-day introduction for administrators who know Exchange Server 2003 but have not run a cluster.
# The gaps between activities are for teaching, debriefs and breaks.
title: { en: "Exchange clusters in one day", de: "Exchange-Cluster an einem Tag" }
rule: best
activities:
  - { lab: 00-first-five-minutes, start: "09:15", minutes: 15, introduction: why-clusters }
  - { lab: 51-cable-the-cluster, start: "09:35", minutes: 15, introduction: hardware }
  - { lab: 52-prepare-the-nodes, start: "09:55", minutes: 15, introduction: cluster-service }
  - { lab: 53-create-the-cluster, start: "10:10", minutes: 15 }
  - { lab: 54-install-exchange, start: "10:30", minutes: 15, introduction: exchange }
  - { lab: 02-two-of-everything, start: "11:00", minutes: 20, introduction: redundancy }
  - { lab: 03-one-road-too-few, start: "11:20", minutes: 20 }
  - quiz: { en: "Hardware and the Cluster service", de: "Hardware und Clusterdienst" }
    start: "11:45"
    minutes: 15
    questions: 8
    topics: [70-223.prepare-hardware, 70-223.cluster-service]
  - lab: 04-first-virtual-server
    start: "13:00"
    minutes: 30
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Wait until the node has rejoined before you move a group."
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Verschieben Sie Gruppen erst, wenn der Knoten wieder beigetreten ist."
  - lab: 07-three-and-one
    introduction: failover-design
    start: "13:45"
    minutes: 30
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE4 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE4 has failed. Check the System log to see how it recovers."
          de: "Der Clusterdienst auf NODE4 ist ausgefallen. Prüfen Sie im Systemprotokoll, wie er wiederhergestellt wird."
  - { lab: 27-not-arrived, start: "14:35", minutes: 30, introduction: troubleshooting-clusters }
  - lab: 36-fifteen-minutes
    start: "15:20"
    minutes: 20
    coach: false
    realTime: true
    introduction: on-call
  - { exam: clusters-in-brief, start: "16:00" }
