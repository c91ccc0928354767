# A one-day follow-up course on day-two operations for administrators who can already build a cluster.
# Each lab's minutes include its briefing and debrief. A required case with weight 0 is for practice.
title: { en: "Operating Exchange clusters", de: "Exchange-Cluster im Betrieb" }
rule: best
activities:
  - lab: 42-set-up-backups
    teaching: 15
    introduction: databases
    start: "09:15"
    minutes: 35
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Would your scheduled backup still run if this had been the active node?"
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Liefe Ihre geplante Sicherung auch, wenn es den aktiven Knoten getroffen hätte?"
  - { lab: 39-one-licence, minutes: 30, optional: true, weight: 0 }
  - lab: 44-dial-tone-recovery
    start: "09:50"
    minutes: 40
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster Name } }
      - minute: 3
        say:
          en: "The Cluster Name resource has failed. Check whether this affects the recovery before you change your plan."
          de: "Die Ressource Cluster Name ist ausgefallen. Prüfen Sie, ob das die Wiederherstellung betrifft, bevor Sie Ihr Vorgehen ändern."
  - { lab: 46-roll-out-service-pack, breakBefore: 15, start: "10:45", minutes: 35 }
  - { lab: 18-back-from-the-floppy, minutes: 25, optional: true, weight: 0 }
  - quiz: { en: "Storage and backups", de: "Speicher und Sicherung" }
    start: "11:20"
    minutes: 15
    questions: 8
    topics: [70-284.storage, 70-293.plan-backups]
  - lab: 50-webmail-tickets
    teaching: 15
    introduction: troubleshooting-exchange
    start: "11:50"
    minutes: 25
    weight: 0
  - { lab: 41-a-helping-hand, minutes: 25, optional: true, weight: 0 }
  - {
      lab: 47-failover-test,
      breakBefore: 60,
      start: "13:15",
      minutes: 30,
      onYourOwn: true,
      answerHint: false,
    }
  - { lab: 43-log-drive-filling-up, start: "13:45", minutes: 35, onYourOwn: true, answerHint: false }
  - { lab: 31-half-the-house, minutes: 25, optional: true, weight: 0 }
  - lab: 45-corrupt-database
    breakBefore: 15
    start: "14:35"
    minutes: 30
    onYourOwn: true
    answerHint: false
  - { lab: 48-shared-disk, start: "15:05", minutes: 25, onYourOwn: true, answerHint: false }
  - lab: 49-on-call-shift
    breakBefore: 10
    teaching: 10
    introduction: on-call
    start: "15:50"
    minutes: 70
    weight: 2
    onYourOwn: true
    answerHint: false
