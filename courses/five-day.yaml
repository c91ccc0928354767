# A five-day course with every module and every level.
# Each lab's minutes include its briefing and debrief. A required case with weight 0 is for practice.
title: { en: "Exchange clusters in five days", de: "Exchange-Cluster in fünf Tagen" }
rule: best
activities:
  # Day 1: Building a cluster
  - lab: 00-first-five-minutes
    day: 1
    teaching: 20
    introduction: why-clusters
    start: "09:20"
    minutes: 10
    weight: 0
  - lab: 51-cable-the-cluster
    day: 1
    teaching: 15
    introduction: hardware
    start: "09:45"
    minutes: 15
    weight: 0
  - { lab: 61-replace-a-drive, day: 1, minutes: 10, optional: true, weight: 0 }
  - lab: 52-prepare-the-nodes
    day: 1
    teaching: 15
    introduction: cluster-service
    start: "10:15"
    minutes: 15
    weight: 0
  - { lab: 53-create-the-cluster, day: 1, breakBefore: 15, start: "10:45", minutes: 15, weight: 0 }
  - lab: 54-install-exchange
    day: 1
    teaching: 20
    introduction: exchange
    start: "11:20"
    minutes: 15
    weight: 0
  - lab: 04-first-virtual-server
    day: 1
    start: "11:35"
    minutes: 25
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Wait until the node has rejoined before you move a group."
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Verschieben Sie Gruppen erst, wenn der Knoten wieder beigetreten ist."
  - { lab: 01-first-cluster, day: 1, breakBefore: 60, start: "13:00", minutes: 55, weight: 2 }
  - { lab: 02-two-of-everything, day: 1, teaching: 15, introduction: redundancy, start: "14:10", minutes: 20 }
  - { lab: 03-one-road-too-few, day: 1, breakBefore: 15, start: "14:45", minutes: 20 }
  - { lab: 06-somebody-elses-cluster, day: 1, start: "15:05", minutes: 45, weight: 0 }
  - quiz: { en: "Building a cluster", de: "Clusteraufbau" }
    day: 1
    breakBefore: 10
    start: "16:00"
    minutes: 20
    questions: 12
    topics: [70-223.prepare-hardware, 70-223.cluster-service, 70-284.prepare-clusters]

  # Day 2: Quorum and nodes
  - lab: 05-a-log-that-lies
    day: 2
    teaching: 20
    introduction: quorum
    start: "09:20"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { lab: 14-the-wizard-does-it, day: 2, start: "09:45", minutes: 25 }
  - { lab: 23-the-smallest-disk, day: 2, start: "10:10", minutes: 30 }
  - { lab: 25-the-one-that-stays, day: 2, breakBefore: 15, start: "10:55", minutes: 30 }
  - { lab: 13-majority-over-two-sites, day: 2, start: "11:25", minutes: 35 }
  - lab: 08-before-the-cluster
    day: 2
    breakBefore: 60
    teaching: 20
    introduction: node-lifecycle
    start: "13:20"
    minutes: 55
    weight: 2
  - { lab: 09-from-the-catalogue, day: 2, minutes: 70, optional: true, weight: 0 }
  - { lab: 10-first-installation, day: 2, breakBefore: 15, start: "14:30", minutes: 60, weight: 2 }
  - { lab: 11-the-last-one-out, day: 2, start: "15:30", minutes: 30 }
  - { lab: 24-one-node-at-a-time, day: 2, breakBefore: 10, start: "16:10", minutes: 25 }
  - quiz: { en: "Quorum and nodes", de: "Quorum und Knoten" }
    day: 2
    start: "16:35"
    minutes: 20
    questions: 12
    topics: [70-293.recover-nodes, 70-284.prepare-clusters, 70-285.upgrade]

  # Day 3: Failover design, client access and databases
  - lab: 07-three-and-one
    day: 3
    teaching: 20
    introduction: failover-design
    start: "09:20"
    minutes: 25
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE4 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE4 has failed. Check the System log to see how it recovers."
          de: "Der Clusterdienst auf NODE4 ist ausgefallen. Prüfen Sie im Systemprotokoll, wie er wiederhergestellt wird."
  - { lab: 15-in-a-ring, day: 3, start: "09:45", minutes: 25 }
  - { lab: 16-pairs, day: 3, start: "10:10", minutes: 25 }
  - { lab: 21-nobody-takes-everything, day: 3, breakBefore: 15, start: "10:50", minutes: 25 }
  - { lab: 22-the-dice-decide, day: 3, minutes: 30, optional: true, weight: 0 }
  - { lab: 17-two-at-work, day: 3, start: "11:15", minutes: 25 }
  - quiz: { en: "Failover design", de: "Failover planen" }
    day: 3
    start: "11:40"
    minutes: 15
    questions: 8
    topics: [70-293.plan-clusters, 70-285.availability]
  - lab: 19-four-ways-in
    day: 3
    breakBefore: 60
    teaching: 20
    introduction: client-access
    start: "13:15"
    minutes: 25
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster IP Address } }
      - minute: 3
        say:
          en: "The Cluster IP Address resource has failed. Check the System log to see which dependent resource was affected."
          de: "Die Ressource Cluster IP Address ist ausgefallen. Prüfen Sie im Systemprotokoll, welche abhängige Ressource betroffen war."
  - { lab: 20-glass-doors, day: 3, start: "13:40", minutes: 20 }
  - lab: 12-room-for-everyone
    day: 3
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
  - { lab: 39-one-licence, day: 3, minutes: 30, optional: true, weight: 0 }
  - lab: 42-set-up-backups
    day: 3
    breakBefore: 15
    start: "14:55"
    minutes: 35
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Would your scheduled backup still run if this had been the active node?"
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Liefe Ihre geplante Sicherung auch, wenn es den aktiven Knoten getroffen hätte?"
  - lab: 44-dial-tone-recovery
    day: 3
    start: "15:30"
    minutes: 40
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster Name } }
      - minute: 3
        say:
          en: "The Cluster Name resource has failed. Check whether this affects the recovery before you change your plan."
          de: "Die Ressource Cluster Name ist ausgefallen. Prüfen Sie, ob das die Wiederherstellung betrifft, bevor Sie Ihr Vorgehen ändern."
  - { lab: 18-back-from-the-floppy, day: 3, minutes: 25, optional: true, weight: 0 }
  - { lab: 46-roll-out-service-pack, day: 3, breakBefore: 10, start: "16:20", minutes: 35 }

  # Day 4: Troubleshooting
  - quiz: { en: "Client access and databases", de: "Clientzugriff und Datenbanken" }
    day: 4
    start: "09:00"
    minutes: 20
    questions: 12
    topics: [70-284.protocols, 70-293.run-balancing, 70-284.storage, 70-293.plan-backups]
  - lab: 26-another-colleague
    day: 4
    teaching: 15
    introduction: troubleshooting-clusters
    start: "09:35"
    minutes: 45
    weight: 0
  - lab: 27-not-arrived
    day: 4
    breakBefore: 15
    start: "10:35"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 28-the-red-light, day: 4, start: "11:05", minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 29-after-the-alarm, day: 4, start: "11:35", minutes: 30, onYourOwn: true, answerHint: false }
  - { lab: 30-slow-to-come-back, day: 4, minutes: 30, optional: true, weight: 0 }
  - lab: 33-all-lamps-green
    day: 4
    breakBefore: 60
    start: "13:05"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 34-the-night-shift, day: 4, minutes: 25, optional: true, weight: 0 }
  - { lab: 35-one-after-the-other, day: 4, minutes: 25, optional: true, weight: 0 }
  - { lab: 62-degraded-array, day: 4, minutes: 25, optional: true, weight: 0 }
  - { lab: 63-dead-storage-path, day: 4, minutes: 25, optional: true, weight: 0 }
  - { lab: 64-power-failure, day: 4, minutes: 30, optional: true, weight: 0 }
  - { lab: 65-tripped-breaker, day: 4, minutes: 30, optional: true, weight: 0 }
  - { lab: 66-overnight-work, day: 4, minutes: 25, optional: true, weight: 0 }
  - { lab: 67-unfinished-changes, day: 4, minutes: 25, optional: true, weight: 0 }
  - lab: 31-half-the-house
    day: 4
    teaching: 15
    introduction: troubleshooting-exchange
    start: "13:50"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { lab: 32-every-second-click, day: 4, start: "14:15", minutes: 25, onYourOwn: true, answerHint: false }
  - { lab: 50-webmail-tickets, day: 4, minutes: 25, optional: true, weight: 0 }
  - lab: 41-a-helping-hand
    day: 4
    breakBefore: 15
    start: "14:55"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { lab: 47-failover-test, day: 4, start: "15:20", minutes: 25, onYourOwn: true, answerHint: false }
  - { lab: 43-log-drive-filling-up, day: 4, start: "15:45", minutes: 35, onYourOwn: true, answerHint: false }
  - lab: 45-corrupt-database
    day: 4
    breakBefore: 10
    start: "16:30"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 48-shared-disk, day: 4, minutes: 25, optional: true, weight: 0 }

  # Day 5: On call, design challenges and the exam
  - lab: 36-fifteen-minutes
    day: 5
    teaching: 15
    introduction: on-call
    start: "09:15"
    minutes: 25
    onYourOwn: true
    answerHint: false
  - { lab: 75-one-technician, day: 5, minutes: 25, optional: true, weight: 0 }
  - { lab: 40-comes-and-goes, day: 5, start: "09:40", minutes: 30, onYourOwn: true, answerHint: false }
  - lab: 37-half-an-hour
    day: 5
    breakBefore: 10
    start: "10:20"
    minutes: 45
    weight: 2
    onYourOwn: true
    answerHint: false
  - { lab: 38-an-hour, day: 5, minutes: 90, optional: true, weight: 0 }
  - lab: 49-on-call-shift
    day: 5
    breakBefore: 10
    start: "11:15"
    minutes: 70
    weight: 2
    onYourOwn: true
    answerHint: false
  - lab: 55-design-small-office
    day: 5
    breakBefore: 60
    teaching: 10
    introduction: design-challenges
    start: "13:35"
    minutes: 45
    weight: 2
  - { lab: 56-design-virtual-servers, day: 5, minutes: 60, optional: true, weight: 0 }
  - { lab: 57-design-webmail, day: 5, minutes: 55, optional: true, weight: 0 }
  - { lab: 58-design-two-sites, day: 5, minutes: 45, optional: true, weight: 0 }
  - { lab: 59-design-inherited-cluster, day: 5, minutes: 40, optional: true, weight: 0 }
  - { lab: 60-design-for-maintenance, day: 5, minutes: 85, optional: true, weight: 0 }
  - { lab: 68-validate-and-create, day: 5, minutes: 25, optional: true, weight: 0 }
  - { lab: 69-two-nodes-and-a-witness, day: 5, minutes: 25, optional: true, weight: 0 }
  - { lab: 70-patch-with-a-drain, day: 5, minutes: 25, optional: true, weight: 0 }
  - { lab: 74-patch-script, day: 5, minutes: 30, optional: true, weight: 0 }
  - { lab: 76-inherited-file-server, day: 5, minutes: 30, optional: true, weight: 0 }
  - { lab: 71-failed-witness, day: 5, minutes: 30, optional: true, weight: 0 }
  - { lab: 72-lost-site, day: 5, minutes: 30, optional: true, weight: 0 }
  - { lab: 73-quarantined-node, day: 5, minutes: 30, optional: true, weight: 0 }
  - { exam: exchange-clusters, day: 5, breakBefore: 10, start: "14:30", weight: 15 }
