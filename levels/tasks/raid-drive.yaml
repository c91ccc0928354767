environment: rack
rack: true
objectives: [server-plus.hardware-faults, server-plus.storage]
points: [second-drive, drive-size]
minutes: 3
cites: [HW-20, HW-8, HW-9, HW-41]
handbook: hardware-repair
setup:
  - wait: 10m
    do: { type: injectFault, fault: predictive, target: { kind: part, part: ARRAY1/bay4 } }
  - { wait: 10m, do: { type: injectFault, fault: part, target: { kind: part, part: ARRAY1/bay6 } } }
checks:
  rebuild: [{ of: raidSet, name: "2", has: { state: { oneOf: [Rebuilding, Ok] } } }]
  uninterrupted:
    - { of: device, name: NODE1, has: { interrupted: false } }
    - { of: device, name: NODE2, has: { interrupted: false } }
    - { of: device, name: ARRAY1, has: { interrupted: false } }
    - { of: group, name: Cluster Group, has: { state: Online, interrupted: false } }
    - { of: raidSet, name: "2", has: { interrupted: false } }
  redundancy: [{ of: room, has: { newWeaknesses: [] } }]
solution:
  - { do: { type: removePart, part: ARRAY1/bay6 } }
  - { wait: 10s, do: { type: installPart, part: ARRAY1/bay6, sizeGb: 146 } }
mistakes:
  - id: too-small
    fails: [rebuild]
    steps:
      - { do: { type: removePart, part: ARRAY1/bay6 } }
      - { wait: 10s, do: { type: installPart, part: ARRAY1/bay6, sizeGb: 36 } }
  - id: predictive-first
    fails: [uninterrupted]
    steps:
      - { do: { type: removePart, part: ARRAY1/bay4 } }
      - { wait: 10s, do: { type: installPart, part: ARRAY1/bay4, sizeGb: 146 } }
  - id: left-a-cable-unplugged
    fails: [redundancy]
    steps:
      - { do: { type: removePart, part: ARRAY1/bay6 } }
      - { wait: 10s, do: { type: installPart, part: ARRAY1/bay6, sizeGb: 146 } }
      - { do: { type: disconnectCable, port: NODE1/hba2 } }
text:
  en:
    title: Repair a degraded RAID set
    situation: >-
      Monitoring reports problems with two drives in the RAID 5 set of ARRAY1. The set has no hot spare, and
      the spares cart has no drive of the original size. More drives will arrive tomorrow.
    checks:
      rebuild:
        requirement: >-
          Start a rebuild that makes the set redundant again. You do not have to wait for it to finish.
        expected: >-
          Bay 6 must hold a new drive of at least 72 GB, and the set must be rebuilding or healthy.
      uninterrupted:
        requirement: Do not interrupt the cluster, its nodes or its storage.
        expected: >-
          Both nodes and the array must have kept running, and the cluster must not have failed over. The RAID
          set must never have failed.
      redundancy:
        requirement: Keep the existing redundancy.
        expected: Power feeds, networks and storage paths that were redundant must still be redundant.
    solution:
      - >-
        Check the LEDs or the System log. The drive in bay 6 has failed. The drive in bay 4 only predicts a
        failure.
      - Replace the drive in bay 6 with the 146 GB drive. The 36 GB drive is too small.
      - >-
        Leave bay 4 alone until the rebuild has finished, because RAID 5 cannot lose a second drive.
  de:
    title: Beeinträchtigten RAID-Verbund reparieren
    situation: >-
      Die Überwachung meldet Probleme mit zwei Laufwerken im RAID-5-Verbund von ARRAY1. Es gibt kein
      Hot-Spare, und auf dem Ersatzteilwagen liegt kein Laufwerk der ursprünglichen Größe. Weitere Laufwerke
      treffen morgen ein.
    checks:
      rebuild:
        requirement: >-
          Starten Sie einen Rebuild, der die Redundanz wiederherstellt. Sein Ende müssen Sie nicht abwarten.
        expected: >-
          Schacht 6 muss ein neues Laufwerk mit mindestens 72 GB enthalten, und der Rebuild muss laufen oder
          beendet sein.
      uninterrupted:
        requirement: Unterbrechen Sie weder den Cluster noch seine Knoten oder seinen Speicher.
        expected: >-
          Beide Knoten und das Speichersystem müssen durchgehend und ohne Failover gelaufen sein. Der
          RAID-Verbund darf nie ausgefallen sein.
      redundancy:
        requirement: Erhalten Sie die vorhandene Redundanz.
        expected: Bisher redundante Einspeisungen, Netzwerke und Speicherpfade müssen weiterhin redundant sein.
    solution:
      - >-
        Prüfen Sie die LEDs oder das Systemprotokoll. Das Laufwerk in Schacht 6 ist defekt, das in Schacht 4
        kündigt seinen Ausfall nur an.
      - >-
        Ersetzen Sie das Laufwerk in Schacht 6 durch das mit 146 GB. Das Laufwerk mit 36 GB ist zu klein.
      - >-
        Lassen Sie Schacht 4 bis zum Ende des Rebuilds unberührt, denn RAID 5 verkraftet keinen zweiten
        Verlust.
