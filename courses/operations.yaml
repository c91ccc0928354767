# A one-day follow-up course on day-two operations for administrators who can already build a cluster.
# The gaps between activities are for teaching, debriefs and breaks.
title: { en: "Operating Exchange clusters", de: "Exchange-Cluster im Betrieb" }
rule: best
activities:
  # Morning: Databases and backups
  - lab: 42-set-up-backups
    introduction: databases
    start: "09:00"
    minutes: 35
    lesson:
      - { minute: 2, fault: serviceCrash, target: { kind: node, node: NODE2 } }
      - minute: 3
        say:
          en: "The Cluster service on NODE2 has failed. Would your scheduled backup still run if this had been the active node?"
          de: "Der Clusterdienst auf NODE2 ist ausgefallen. Liefe Ihre geplante Sicherung auch, wenn es den aktiven Knoten getroffen hätte?"
  - { lab: 43-log-drive-filling-up, start: "09:45", minutes: 30, introduction: troubleshooting-exchange }
  - { lab: 45-corrupt-database, start: "10:30", minutes: 30 }
  - lab: 44-dial-tone-recovery
    start: "11:10"
    minutes: 35
    lesson:
      - { minute: 2, fault: crash, target: { kind: resource, resource: Cluster Name } }
      - minute: 3
        say:
          en: "The Cluster Name resource has failed. Check whether this affects the recovery before you change your plan."
          de: "Die Ressource Cluster Name ist ausgefallen. Prüfen Sie, ob das die Wiederherstellung betrifft, bevor Sie Ihr Vorgehen ändern."
  - quiz: { en: "Storage and backups", de: "Speicher und Sicherung" }
    start: "11:50"
    minutes: 15
    questions: 8
    topics: [70-284.storage, 70-293.plan-backups]

  # Afternoon: Updates, dependencies and an on-call shift
  - { lab: 46-roll-out-service-pack, start: "13:00", minutes: 30 }
  - { lab: 47-failover-test, start: "13:40", minutes: 30 }
  - { lab: 48-shared-disk, start: "14:20", minutes: 30 }
  - { lab: 50-webmail-tickets, start: "15:05", minutes: 30 }
  - { lab: 49-on-call-shift, start: "15:45", minutes: 55, coach: false, introduction: on-call }
