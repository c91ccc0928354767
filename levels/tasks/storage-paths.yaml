environment: rack
rack: true
objectives: [server-plus.racks, server-plus.storage, server-plus.hardware-faults]
minutes: 4
cites: [L-64, HW-21]
handbook: hardware
setup:
  - { wait: 10m, do: { type: disconnectCable, port: NODE1/hba2 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW1/3 } }
  - { do: { type: disconnectCable, port: ARRAY1/b0 } }
  - { do: { type: connectCable, cableKind: fc, from: ARRAY1/b0, to: FC-SW1/7 } }
checks:
  paths:
    - { of: device, name: FC-SW1, has: { linkedTo: { includes: NODE1 } } }
    - { of: device, name: FC-SW1, has: { linkedTo: { includes: NODE2 } } }
    - { of: device, name: FC-SW1, has: { linkedTo: { includes: ARRAY1 } } }
    - { of: device, name: FC-SW2, has: { linkedTo: { includes: NODE1 } } }
    - { of: device, name: FC-SW2, has: { linkedTo: { includes: NODE2 } } }
    - { of: device, name: FC-SW2, has: { linkedTo: { includes: ARRAY1 } } }
  uninterrupted:
    - { of: device, name: NODE1, has: { interrupted: false } }
    - { of: device, name: NODE2, has: { interrupted: false } }
    - { of: device, name: ARRAY1, has: { interrupted: false } }
    - { of: group, name: Cluster Group, has: { state: Online, interrupted: false } }
  redundancy: [{ of: room, has: { newWeaknesses: [] } }]
solution:
  - { do: { type: disconnectCable, port: ARRAY1/b0 } }
  - { do: { type: connectCable, cableKind: fc, from: ARRAY1/b0, to: FC-SW2/8 } }
  - { do: { type: disconnectCable, port: NODE1/hba2 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW2/1 } }
alternatives:
  other-ports:
    - { do: { type: disconnectCable, port: ARRAY1/a0 } }
    - { do: { type: connectCable, cableKind: fc, from: ARRAY1/a0, to: FC-SW2/5 } }
    - { do: { type: disconnectCable, port: NODE1/hba1 } }
    - { do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: FC-SW2/4 } }
mistakes:
  - id: server-only
    fails: [paths]
    steps:
      - { do: { type: disconnectCable, port: NODE1/hba2 } }
      - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW2/1 } }
  - id: array-only
    fails: [paths]
    steps:
      - { do: { type: disconnectCable, port: ARRAY1/b0 } }
      - { do: { type: connectCable, cableKind: fc, from: ARRAY1/b0, to: FC-SW2/8 } }
  - id: both-unplugged
    fails: [uninterrupted]
    steps:
      - { do: { type: disconnectCable, port: NODE1/hba1 } }
      - { do: { type: disconnectCable, port: NODE1/hba2 } }
      - { wait: 1m, do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: FC-SW1/1 } }
      - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW2/1 } }
      - { do: { type: disconnectCable, port: ARRAY1/b0 } }
      - { do: { type: connectCable, cableKind: fc, from: ARRAY1/b0, to: FC-SW2/8 } }
  - id: left-a-cable-unplugged
    fails: [redundancy]
    steps:
      - { do: { type: disconnectCable, port: ARRAY1/b0 } }
      - { do: { type: connectCable, cableKind: fc, from: ARRAY1/b0, to: FC-SW2/8 } }
      - { do: { type: disconnectCable, port: NODE1/hba2 } }
      - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW2/1 } }
      - { do: { type: disconnectCable, port: NODE2/nic2 } }
text:
  en:
    title: Cable redundant storage paths
    situation: >-
      NODE1 and NODE2 reach ARRAY1 through two Fibre Channel switches, which have no zones. Every connected
      port has a link, but an audit found that one switch is a single point of failure.
    checks:
      paths:
        requirement: >-
          Correct the cabling so that both nodes can still reach the array if either switch fails.
        expected: NODE1, NODE2 and ARRAY1 must each have a working link to both FC-SW1 and FC-SW2.
      uninterrupted:
        requirement: Do not interrupt the cluster, its nodes or its storage.
        expected: >-
          Both nodes and the array must have kept running, and the cluster must not have failed over.
      redundancy:
        requirement: Keep the existing redundancy.
        expected: Power feeds, networks and storage paths that were redundant must still be redundant.
    solution:
      - >-
        Trace the Fibre Channel cables. Both cables of NODE1 and both cables of ARRAY1 lead to FC-SW1.
      - Move one of the array's cables to FC-SW2, and check its link light.
      - Move one of NODE1's cables to FC-SW2. Always leave the other cable connected.
  de:
    title: Redundante Speicherpfade verkabeln
    situation: >-
      NODE1 und NODE2 erreichen ARRAY1 über zwei Fibre-Channel-Switches ohne Zonen. Alle belegten Ports haben
      einen Link, doch laut einem Audit ist einer der Switches ein Single Point of Failure.
    checks:
      paths:
        requirement: >-
          Korrigieren Sie die Verkabelung so, dass beide Knoten das Speichersystem auch beim Ausfall eines
          beliebigen Switches erreichen.
        expected: NODE1, NODE2 und ARRAY1 müssen jeweils mit FC-SW1 und mit FC-SW2 verbunden sein.
      uninterrupted:
        requirement: Unterbrechen Sie weder den Cluster noch seine Knoten oder seinen Speicher.
        expected: >-
          Beide Knoten und das Speichersystem müssen durchgehend und ohne Failover gelaufen sein.
      redundancy:
        requirement: Erhalten Sie die vorhandene Redundanz.
        expected: Bisher redundante Einspeisungen, Netzwerke und Speicherpfade müssen weiterhin redundant sein.
    solution:
      - >-
        Verfolgen Sie die Fibre-Channel-Kabel. Beide Kabel von NODE1 und beide von ARRAY1 führen zu FC-SW1.
      - >-
        Stecken Sie ein Kabel des Speichersystems auf FC-SW2 um, und prüfen Sie die Link-LED.
      - >-
        Stecken Sie ein Kabel von NODE1 auf FC-SW2 um. Lassen Sie das andere stets angeschlossen.
