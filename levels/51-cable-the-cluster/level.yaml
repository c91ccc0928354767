# yaml-language-server: $schema=../../public/level.schema.json
id: 51-cable-the-cluster
chapter: foundation
course: { minutes: 7, difficulty: 1, skills: [cabling], buildsOn: [00-first-five-minutes] }
weekday: friday
starts: "08:00"
deadline: 8h
horizon: 720h
mailUsers: 200
certification: [70-223.prepare-hardware, server-plus.racks]
coach: on
tools:
  - event-viewer

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11 }
  - { name: NODE2, model: server-2u, rack: A, unit: 9 }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

# Everything except the nodes is cabled.
cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: UPS-A/out2, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out3, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-A/out5, to: ARRAY1/psu2 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }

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

objectives:
  # A milestone, because the test unplugs one of these cables.
  - id: first-node
    need: { kind: nodeCabled, node: NODE1 }
    standing: false
    steps:
      - { id: power, need: { kind: nodeCabled, node: NODE1, cables: power } }
      - { id: networks, need: { kind: nodeCabled, node: NODE1, cables: network } }
      - { id: storage, need: { kind: nodeCabled, node: NODE1, cables: storage } }
  - id: second-node
    need: { kind: nodeCabled, node: NODE2 }
    after: [first-node]
    solo: true
    steps:
      - { id: power, need: { kind: nodeCabled, node: NODE2, cables: power } }
      - { id: networks, need: { kind: nodeCabled, node: NODE2, cables: network } }
      - { id: storage, need: { kind: nodeCabled, node: NODE2, cables: storage } }
    colleague:
      steps:
        - { do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
        - { name: feed, do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
        - { name: network, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
        - { do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
        - { name: path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
      mistakes:
        - id: one-feed
          leaveOut: [feed]
          insert:
            - after: feed
              steps: [{ do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: PDU-A/out4 } }]
          fixed: [{ kind: nodeCabled, node: NODE2, cables: power }]
        - id: wrong-device
          leaveOut: [network]
          insert:
            - after: network
              steps: [{ do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: DC1/nic2 } }]
          fixed: [{ kind: nodeCabled, node: NODE2, cables: network }]
        - id: one-path
          leaveOut: [path]
          fixed: [{ kind: nodeCabled, node: NODE2, cables: storage }]
  - id: start
    need: { kind: nodeRunning, node: NODE1 }
    after: [second-node]
  - id: test
    need: { kind: runsOnOnePath, node: NODE1, cables: power }
    after: [start]
  - id: restore
    need: { kind: nodeCabled, node: NODE1 }
    after: [test]
