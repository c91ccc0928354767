environment: rack
rack: true
objectives: [server-plus.racks]
points: [shared-feed]
minutes: 4
cites: [S-1, L-65, HW-31]
handbook: racks
checks:
  position: [{ of: device, name: NODE3, has: { unit: 15 } }]
  power:
    - { of: device, name: NODE3, has: { on: true } }
    - { of: device, name: NODE3, has: { powerSources: { includes: FEED-1 } } }
    - { of: device, name: NODE3, has: { powerSources: { includes: FEED-2 } } }
  uninterrupted:
    - { of: device, name: NODE1, has: { interrupted: false } }
    - { of: device, name: NODE2, has: { interrupted: false } }
    - { of: device, name: ARRAY1, has: { interrupted: false } }
    - { of: group, name: Cluster Group, has: { state: Online, interrupted: false } }
  redundancy: [{ of: room, has: { newWeaknesses: [] } }]
solution:
  - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 15 } }
  - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-A/out7 } }
  - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-C/out8 } }
  - { do: { type: pressPowerButton, device: NODE3 } }
alternatives:
  other-pdu:
    - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 15 } }
    - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-C/out7 } }
    - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-B/out8 } }
    - { do: { type: pressPowerButton, device: NODE3 } }
mistakes:
  - id: same-feed
    fails: [power]
    steps:
      - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 15 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-A/out7 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-B/out8 } }
      - { do: { type: pressPowerButton, device: NODE3 } }
  - id: too-high
    fails: [position]
    steps:
      - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 17 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-A/out7 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-C/out8 } }
      - { do: { type: pressPowerButton, device: NODE3 } }
  - id: left-off
    fails: [power]
    steps:
      - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 15 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-A/out7 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-C/out8 } }
  - id: left-a-cable-unplugged
    fails: [redundancy]
    steps:
      - { do: { type: placeDevice, model: server-2u, name: NODE3, rack: A, unit: 15 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu1, to: PDU-A/out7 } }
      - { do: { type: connectCable, cableKind: power, from: NODE3/psu2, to: PDU-C/out8 } }
      - { do: { type: pressPowerButton, device: NODE3 } }
      - { do: { type: disconnectCable, port: ARRAY1/psu2 } }
text:
  en:
    title: Install and power a server
    situation: >-
      A new 2U server is on the parts shelf. The rack has three PDUs and two building feeds. Another team will
      connect the server's data cables later.
    checks:
      position:
        requirement: Install the server as NODE3, in the free position that keeps the rack most stable.
        expected: NODE3 must occupy units 15 and 16, the lowest free position.
      power:
        requirement: Turn on NODE3. It must keep running if either building feed fails.
        expected: NODE3 must be on, with one cord that leads to FEED-1 and one that leads to FEED-2.
      uninterrupted:
        requirement: Do not interrupt the cluster, its nodes or its storage.
        expected: >-
          Both nodes and the array must have kept running, and the cluster must not have failed over.
      redundancy:
        requirement: Keep the existing redundancy.
        expected: Power feeds, networks and storage paths that were redundant must still be redundant.
    solution:
      - Open the parts shelf, and install the server as NODE3 at unit 15.
      - >-
        Trace the cords of the PDUs. PDU-A and PDU-B share FEED-1, and only PDU-C uses FEED-2.
      - Connect one power supply to PDU-A or PDU-B, and the other to PDU-C.
      - Press the server's power button.
  de:
    title: Server einbauen und mit Strom versorgen
    situation: >-
      Im Teileregal liegt ein neuer Server mit 2 HE. Das Rack hat drei PDUs und zwei Einspeisungen. Die
      Datenkabel schließt später ein anderes Team an.
    checks:
      position:
        requirement: >-
          Bauen Sie den Server als NODE3 an der freien Position ein, bei der das Rack am sichersten steht.
        expected: NODE3 muss die Höheneinheiten 15 und 16 belegen, also die unterste freie Position.
      power:
        requirement: Schalten Sie NODE3 ein. Er muss weiterlaufen, gleich welche Einspeisung ausfällt.
        expected: NODE3 muss laufen. Ein Netzkabel muss zu FEED-1 führen, das andere zu FEED-2.
      uninterrupted:
        requirement: Unterbrechen Sie weder den Cluster noch seine Knoten oder seinen Speicher.
        expected: >-
          Beide Knoten und das Speichersystem müssen durchgehend und ohne Failover gelaufen sein.
      redundancy:
        requirement: Erhalten Sie die vorhandene Redundanz.
        expected: Bisher redundante Einspeisungen, Netzwerke und Speicherpfade müssen weiterhin redundant sein.
    solution:
      - >-
        Öffnen Sie das Teileregal, und bauen Sie den Server als NODE3 in Höheneinheit 15 ein.
      - >-
        Verfolgen Sie die Zuleitungen der PDUs. PDU-A und PDU-B teilen sich FEED-1, nur PDU-C nutzt FEED-2.
      - Schließen Sie ein Netzteil an PDU-A oder PDU-B an, das andere an PDU-C.
      - Drücken Sie den Netzschalter des Servers.
