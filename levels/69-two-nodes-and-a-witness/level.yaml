# yaml-language-server: $schema=../../public/level.schema.json
id: 69-two-nodes-and-a-witness
chapter: life
course: { minutes: 15, difficulty: 1, skills: [quorum, failover], buildsOn: [68-validate-and-create] }
generation: current
weekday: tuesday
starts: "09:00"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.availability]
examLab: false
coach: offered
teamLab: true
tools: [failover-cluster-manager, powershell]

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 15, on: true, uplink: true }
  - { name: LAN-SW2, model: lan-switch-16, rack: A, unit: 14, on: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: PDU-A/out4, to: LAN-SW2/psu1 }
  - { kind: power, from: UPS-A/out2, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out1, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out3, to: NODE1/psu2 }
  - { kind: power, from: PDU-A/out2, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out4, to: NODE2/psu2 }
  - { kind: power, from: PDU-A/out3, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-A/out5, to: ARRAY1/psu2 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
  - { kind: lan, from: NODE1/nic2, to: LAN-SW2/1 }
  - { kind: lan, from: NODE2/nic2, to: LAN-SW2/2 }
  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
  - { kind: fc, from: NODE1/hba2, to: ARRAY1/b0 }
  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
  - { kind: fc, from: NODE2/hba2, to: ARRAY1/b1 }

disks:
  - { array: ARRAY1, number: 1, size: 1GB }
  - { array: ARRAY1, number: 2, size: 500GB }

computers:
  - { name: NODE1, device: NODE1 }
  - { name: NODE2, device: NODE2 }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1

past:
  presets: [addresses-and-account, file-server-disks, file-server-cluster]
  steps:
    - { wait: 2m, do: { type: setWitness, witness: { kind: none } } }
  lasts: 2h

# NODE2 has the only vote (WS-73). The last fault leaves time for both crashes, even if the witness comes first.
faults:
  - { id: first-crash, kind: serviceCrash, target: { kind: node, node: NODE1 }, delay: [3m, 3m] }
  - { id: second-crash, kind: serviceCrash, target: { kind: node, node: NODE2 }, delay: [8m, 8m] }
  - id: hang
    kind: hang
    target: { kind: node, node: NODE2 }
    when: { kind: witnessOnline }
    delay: [16m, 20m]

plan:
  - { kind: powerCords, devices: [LAN-SW1], sources: [UPS-A] }
  - { kind: powerCords, devices: [LAN-SW2], sources: [PDU-A] }
  - { kind: cables, from: [NODE1/nic1, NODE2/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE1/nic2, NODE2/nic2], to: [LAN-SW2] }
  - { kind: cables, from: [LAN-SW2], to: [NODE1/nic2, NODE2/nic2] }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }

objectives:
  - id: observe
    need: { kind: faultSurvived, fault: second-crash, nodes: 2 }
  - id: witness
    need: { kind: witnessOnline }
  - id: survive
    need: { kind: faultSurvived, fault: hang }
    after: [observe, witness]
  - id: redundancy
    need: { kind: redundancyRestored }
    after: [survive]
