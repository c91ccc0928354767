# A three-day course: building a cluster, designing and operating it, and troubleshooting it.
# Each lab's minutes include its briefing and debrief. A required case with weight 0 is for practice.
title: { en: "Exchange clusters in three days", de: "Exchange-Cluster in drei Tagen" }
rule: best
activities:
  # Day 1: Building a cluster
  - lab: 00-first-five-minutes
    day: 1
    teaching: 15
    introduction: why-clusters
    start: "09:15"
    minutes: 10
    weight: 0
  - lab: 51-cable-the-cluster
    day: 1
    teaching: 15
    introduction: hardware
    start: "09:40"
    minutes: 15
    weight: 0
  - lab: 52-prepare-the-nodes
    day: 1
    teaching: 15
    introduction: cluster-service
    start: "10:10"
    minutes: 15
    weight: 0
  - { lab: 53-create-the-cluster, day: 1, breakBefore: 15, start: "10:40", minutes: 15, weight: 0 }
  - lab: 54-install-exchange
    day: 1
    teaching: 15
    introduction: exchange
    start: "11:10"
    minutes: 15
    weight: 0
  - lab: 04-first-virtual-server
    day: 1
    start: "11:25"
    minutes: 30
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Wait until the node has rejoined before you move a group."
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Verschieben Sie Gruppen erst, wenn der Knoten wieder beigetreten ist."
  - { lab: 01-first-cluster, day: 1, minutes: 55, optional: true, weight: 0 }
  - lab: 02-two-of-everything
    day: 1
    breakBefore: 60
    teaching: 15
    introduction: redundancy
    start: "13:10"
    minutes: 20
  - { lab: 03-one-road-too-few, day: 1, start: "13:30", minutes: 20 }
  - { lab: 06-somebody-elses-cluster, day: 1, start: "13:50", minutes: 45, weight: 0 }
  - lab: 05-a-log-that-lies
    day: 1
    breakBefore: 15
    teaching: 20
    introduction: quorum
    start: "15:10"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { lab: 14-the-wizard-does-it, day: 1, minutes: 25, optional: true, weight: 0 }
  - { lab: 13-majority-over-two-sites, day: 1, start: "15:35", minutes: 35 }
  - { lab: 23-the-smallest-disk, day: 1, minutes: 30, optional: true, weight: 0 }
  - quiz: { en: "Building a cluster", de: "Clusteraufbau" }
    day: 1
    breakBefore: 10
    start: "16:20"
    minutes: 20
    questions: 12
    topics: [70-223.prepare-hardware, 70-223.cluster-service, 70-284.prepare-clusters]

  # Day 2: Design and operations
  - lab: 08-before-the-cluster
    day: 2
    teaching: 15
    introduction: node-lifecycle
    start: "09:15"
    minutes: 55
    weight: 2
  - { lab: 24-one-node-at-a-time, day: 2, start: "10:10", minutes: 25 }
  - { lab: 11-the-last-one-out, day: 2, minutes: 30, optional: true, weight: 0 }
  - lab: 07-three-and-one
    day: 2
    breakBefore: 15
    teaching: 20
    introduction: failover-design
    start: "11:10"
    minutes: 25
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE4 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE4 has failed. Check the System log to see how it recovers."
          de: "Der Clusterdienst auf NODE4 ist ausgefallen. Prüfen Sie im Systemprotokoll, wie er wiederhergestellt wird."
  - { lab: 15-in-a-ring, day: 2, start: "11:35", minutes: 25 }
  - { lab: 16-pairs, day: 2, minutes: 25, optional: true, weight: 0 }
  - { lab: 21-nobody-takes-everything, day: 2, minutes: 25, optional: true, weight: 0 }
  - { lab: 55-design-small-office, day: 2, minutes: 45, optional: true, weight: 0 }
  - lab: 19-four-ways-in
    day: 2
    breakBefore: 60
    teaching: 15
    introduction: client-access
    start: "13:15"
    minutes: 25
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster IP Address } }
      - minute: 3
        say:
          en: "The Cluster IP Address resource has failed. Check the System log to see which dependent resource was affected."
          de: "Die Ressource Cluster IP Address ist ausgefallen. Prüfen Sie im Systemprotokoll, welche abhängige Ressource betroffen war."
  - { lab: 20-glass-doors, day: 2, start: "13:40", minutes: 20 }
  - lab: 12-room-for-everyone
    day: 2
    teaching: 15
    introduction: databases
    start: "14:15"
    minutes: 25
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster Name } }
      - minute: 3
        say:
          en: "The Cluster Name resource has failed. Find out why it is online again and why no user noticed."
          de: "Die Ressource Cluster Name ist ausgefallen. Ermitteln Sie, warum sie wieder online ist und kein Benutzer betroffen war."
  - { lab: 39-one-licence, day: 2, minutes: 30, optional: true, weight: 0 }
  - { lab: 42-set-up-backups, day: 2, breakBefore: 15, start: "14:55", minutes: 35 }
  - { lab: 44-dial-tone-recovery, day: 2, start: "15:30", minutes: 40 }
  - { lab: 18-back-from-the-floppy, day: 2, minutes: 25, optional: true, weight: 0 }
  - { lab: 46-roll-out-service-pack, day: 2, minutes: 30, optional: true, weight: 0 }
  - quiz: { en: "Design and operations", de: "Entwurf und Betrieb" }
    day: 2
    breakBefore: 10
    start: "16:20"
    minutes: 20
    questions: 12
    topics: [70-293.plan-clusters, 70-284.storage, 70-284.protocols, 70-293.plan-backups]

  # Day 3: Troubleshooting and the exam
  - lab: 27-not-arrived
    day: 3
    teaching: 15
    introduction: troubleshooting-clusters
    start: "09:15"
    minutes: 25
    weight: 0
  - { lab: 28-the-red-light, day: 3, start: "09:40", minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 29-after-the-alarm, day: 3, start: "10:10", minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 33-all-lamps-green, day: 3, minutes: 25, optional: true, weight: 0 }
  - lab: 31-half-the-house
    day: 3
    breakBefore: 15
    teaching: 15
    introduction: troubleshooting-exchange
    start: "11:10"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 45-corrupt-database, day: 3, start: "11:40", minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 43-log-drive-filling-up, day: 3, minutes: 30, optional: true, weight: 0 }
  - { lab: 47-failover-test, day: 3, minutes: 25, optional: true, weight: 0 }
  - lab: 37-half-an-hour
    day: 3
    breakBefore: 60
    teaching: 10
    introduction: on-call
    start: "13:20"
    minutes: 45
    weight: 2
    onYourOwn: true
    answerHint: false
  - { lab: 40-comes-and-goes, day: 3, minutes: 25, optional: true, weight: 0 }
  - { exam: exchange-clusters, day: 3, breakBefore: 15, start: "14:20", weight: 15 }
