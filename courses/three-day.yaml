# A three-day course: building a cluster, designing and operating it, and troubleshooting it.
# The gaps between activities are for teaching, debriefs and breaks.
title: { en: "Exchange clusters in three days", de: "Exchange-Cluster in drei Tagen" }
rule: best
activities:
  # Day 1: Building a cluster
  - { lab: 00-first-five-minutes, day: 1, start: "09:15", minutes: 15, introduction: why-clusters }
  - { lab: 51-cable-the-cluster, day: 1, start: "09:40", minutes: 15, introduction: hardware }
  - { lab: 52-prepare-the-nodes, day: 1, start: "10:00", minutes: 15, introduction: cluster-service }
  - { lab: 53-create-the-cluster, day: 1, start: "10:15", minutes: 15 }
  - { lab: 54-install-exchange, day: 1, start: "10:35", minutes: 15, introduction: exchange }
  - { lab: 02-two-of-everything, day: 1, start: "11:05", minutes: 20, introduction: redundancy }
  - { lab: 03-one-road-too-few, day: 1, start: "11:40", minutes: 20 }
  - lab: 04-first-virtual-server
    day: 1
    start: "13:15"
    minutes: 30
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Wait until the node has rejoined before you move a group."
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Verschieben Sie Gruppen erst, wenn der Knoten wieder beigetreten ist."
  - { lab: 08-before-the-cluster, day: 1, start: "14:15", minutes: 50, introduction: node-lifecycle }
  - { lab: 05-a-log-that-lies, day: 1, start: "15:30", minutes: 25, introduction: quorum }
  - quiz: { en: "Building a cluster", de: "Clusteraufbau" }
    day: 1
    start: "16:10"
    minutes: 20
    questions: 12
    topics: [70-223.prepare-hardware, 70-223.cluster-service, 70-284.prepare-clusters]

  # Day 2: Design and operations
  - lab: 07-three-and-one
    introduction: failover-design
    day: 2
    start: "09:00"
    minutes: 30
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE4 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE4 has failed. Check the System log to see how it recovers."
          de: "Der Clusterdienst auf NODE4 ist ausgefallen. Prüfen Sie im Systemprotokoll, wie er wiederhergestellt wird."
  - { lab: 13-majority-over-two-sites, day: 2, start: "09:45", minutes: 35 }
  - lab: 12-room-for-everyone
    introduction: databases
    day: 2
    start: "10:35"
    minutes: 35
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster Name } }
      - minute: 3
        say:
          en: "The Cluster Name resource has failed. Find out why it is online again and why no user noticed."
          de: "Die Ressource Cluster Name ist ausgefallen. Ermitteln Sie, warum sie wieder online ist und kein Benutzer betroffen war."
  - { lab: 42-set-up-backups, day: 2, start: "11:25", minutes: 35 }
  - lab: 19-four-ways-in
    introduction: client-access
    day: 2
    start: "13:00"
    minutes: 30
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster IP Address } }
      - minute: 3
        say:
          en: "The Cluster IP Address resource has failed. Check the System log to see which dependent resource was affected."
          de: "Die Ressource Cluster IP Address ist ausgefallen. Prüfen Sie im Systemprotokoll, welche abhängige Ressource betroffen war."
  - { lab: 20-glass-doors, day: 2, start: "13:40", minutes: 30 }
  - { lab: 18-back-from-the-floppy, day: 2, start: "14:25", minutes: 45 }
  - { lab: 44-dial-tone-recovery, day: 2, start: "15:25", minutes: 35 }
  - { lab: 46-roll-out-service-pack, day: 2, start: "16:05", minutes: 30 }
  - quiz: { en: "Design and operations", de: "Entwurf und Betrieb" }
    day: 2
    start: "16:40"
    minutes: 20
    questions: 12
    topics: [70-293.plan-clusters, 70-284.storage, 70-284.protocols, 70-293.plan-backups]

  # Day 3: Troubleshooting and the exam
  - { lab: 27-not-arrived, day: 3, start: "09:00", minutes: 25, introduction: troubleshooting-clusters }
  - { lab: 28-the-red-light, day: 3, start: "09:30", minutes: 25 }
  - { lab: 29-after-the-alarm, day: 3, start: "10:00", minutes: 30, coach: false }
  - { lab: 33-all-lamps-green, day: 3, start: "10:40", minutes: 25, coach: false, hints: false }
  - lab: 43-log-drive-filling-up
    day: 3
    start: "11:10"
    minutes: 30
    introduction: troubleshooting-exchange
  - { lab: 47-failover-test, day: 3, start: "11:45", minutes: 30 }
  - { lab: 45-corrupt-database, day: 3, start: "12:55", minutes: 30 }
  - { lab: 48-shared-disk, day: 3, start: "13:25", minutes: 30 }
  - { lab: 37-half-an-hour, day: 3, start: "13:55", minutes: 35, coach: false, realTime: true }
  - { exam: exchange-clusters, day: 3, start: "14:30" }
