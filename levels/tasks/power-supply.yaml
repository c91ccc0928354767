environment: rack
rack: true
objectives: [server-plus.hardware-faults, server-plus.racks]
points: [wrong-power-supply]
minutes: 3
cites: [HW-29, HW-41]
handbook: hardware-repair
setup:
  - { wait: 10m, do: { type: injectFault, fault: part, target: { kind: part, part: NODE2/psu1 } } }
  - { do: { type: tagPart, part: NODE2/psu2 } }
checks:
  repaired:
    - { of: device, name: NODE2, has: { faultyParts: [] } }
    - { of: device, name: NODE2, has: { powerSources: { includes: FEED-1 } } }
    - { of: device, name: NODE2, has: { powerSources: { includes: FEED-2 } } }
  uninterrupted:
    - { of: device, name: NODE1, has: { interrupted: false } }
    - { of: device, name: NODE2, has: { interrupted: false } }
    - { of: device, name: ARRAY1, has: { interrupted: false } }
    - { of: group, name: Cluster Group, has: { state: Online, interrupted: false } }
  redundancy: [{ of: room, has: { newWeaknesses: [] } }]
solution:
  - { do: { type: removePart, part: NODE2/psu1 } }
  - { wait: 10s, do: { type: installPart, part: NODE2/psu1 } }
mistakes:
  - id: trusted-the-tag
    fails: [uninterrupted]
    steps:
      - { do: { type: removePart, part: NODE2/psu2 } }
      - { wait: 10s, do: { type: installPart, part: NODE2/psu2 } }
  - id: only-removed
    fails: [repaired]
    steps: [{ do: { type: removePart, part: NODE2/psu1 } }]
  - id: left-a-cable-unplugged
    fails: [redundancy]
    steps:
      - { do: { type: removePart, part: NODE2/psu1 } }
      - { wait: 10s, do: { type: installPart, part: NODE2/psu1 } }
      - { do: { type: disconnectCable, port: NODE1/psu2 } }
text:
  en:
    title: Replace a failed power supply
    situation: >-
      One of the cluster nodes reported a loss of power redundancy. The previous shift tagged a part for
      replacement but had no time to confirm the diagnosis. A new power supply is on the spares cart.
    checks:
      repaired:
        requirement: Restore the node's power redundancy.
        expected: >-
          NODE2 must have no failed or missing parts, and its cords must lead to different feeds.
      uninterrupted:
        requirement: Do not interrupt the cluster, its nodes or its storage.
        expected: >-
          Both nodes and the array must have kept running, and the cluster must not have failed over.
      redundancy:
        requirement: Keep the existing redundancy.
        expected: Power feeds, networks and storage paths that were redundant must still be redundant.
    solution:
      - >-
        Check the LEDs at the rear of the nodes, or their System logs. Power supply 1 of NODE2 has failed.
      - Ignore the tag on power supply 2, which is the only one that still works.
      - Replace power supply 1 while the server runs, and confirm that its LED turns green.
  de:
    title: Defektes Netzteil austauschen
    situation: >-
      Ein Clusterknoten meldet, dass seine Stromversorgung nicht mehr redundant ist. Die vorige Schicht hat
      ein Teil zum Austausch markiert, konnte die Diagnose aber nicht mehr prüfen. Ein neues Netzteil liegt
      auf dem Ersatzteilwagen.
    checks:
      repaired:
        requirement: Stellen Sie die redundante Stromversorgung des Knotens wieder her.
        expected: >-
          In NODE2 darf kein Teil fehlen oder defekt sein, und die Netzkabel müssen zu verschiedenen
          Einspeisungen führen.
      uninterrupted:
        requirement: Unterbrechen Sie weder den Cluster noch seine Knoten oder seinen Speicher.
        expected: >-
          Beide Knoten und das Speichersystem müssen durchgehend und ohne Failover gelaufen sein.
      redundancy:
        requirement: Erhalten Sie die vorhandene Redundanz.
        expected: Bisher redundante Einspeisungen, Netzwerke und Speicherpfade müssen weiterhin redundant sein.
    solution:
      - >-
        Prüfen Sie die LEDs auf der Rückseite der Knoten oder die Systemprotokolle. Netzteil 1 von NODE2 ist
        defekt.
      - Ignorieren Sie die Markierung an Netzteil 2, denn nur dieses funktioniert noch.
      - >-
        Tauschen Sie Netzteil 1 im laufenden Betrieb, und prüfen Sie, ob seine LED grün leuchtet.
