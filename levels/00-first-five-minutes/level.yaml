# yaml-language-server: $schema=../../public/level.schema.json
id: 00-first-five-minutes
chapter: foundation
course: { minutes: 5, difficulty: 1, skills: [cabling, failover] }
weekday: monday
starts: "09:00"
deadline: 2h
horizon: 720h
mailUsers: 120
certification: [70-223.prepare-hardware, server-plus.availability]
coach: on
gradualPanels: true
guidedTour: true
constraints: [{ kind: keepRunning, node: NODE1 }]
tools:
  - cluster-administrator
  - event-viewer

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

cables:
  - { kind: power, from: PDU-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: UPS-A/out1, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out2, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out2, to: NODE1/psu2 }
  - { kind: power, from: PDU-A/out3, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out3, to: NODE2/psu2 }
  - { kind: power, from: PDU-A/out4, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-A/out4, to: ARRAY1/psu2 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
  - { kind: fc, from: NODE1/hba2, to: ARRAY1/b0 }
  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
  - { kind: fc, from: NODE2/hba2, to: ARRAY1/b1 }

disks:
  - { array: ARRAY1, number: 1, size: 1GB }
  - { array: ARRAY1, number: 2, size: 100GB }

computers:
  - { name: NODE1, device: NODE1, edition: enterprise, exchangePrerequisites: true }
  - { name: NODE2, device: NODE2, edition: enterprise, exchangePrerequisites: true }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1
  exchangePrepared: true
  administrativeGroups: [First Administrative Group]
  routingGroups: [First Routing Group]

timing: { bootMs: 30s }

# NODE2 was shut down for the weekend, and its network cable was removed.
past:
  presets: [windows-prepared, two-node-cluster, msdtc, exchange-on-node1, exchange-on-node2, first-evs]
  steps:
    - { wait: 1h, do: { type: shutDownComputer, node: NODE2 } }
    - { wait: 5m, do: { type: disconnectCable, port: NODE2/nic1 } }
  lasts: 48h

objectives:
  - id: ready
    need: { kind: redundancyRestored }
    steps:
      - { id: cable, need: { kind: nodeCabled, node: NODE2, cables: network }, solo: true }
      - { id: button, need: { kind: clusterFormed, nodes: 2 } }
  - id: survive
    need: { kind: faultSurvived, fault: server-dies }
    after: [ready]

faults:
  - id: server-dies
    kind: power
    target: { kind: ownerOfEvs }
    when: { kind: redundancyRestored }
    delay: [15s, 25s]
