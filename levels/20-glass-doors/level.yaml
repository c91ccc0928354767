# yaml-language-server: $schema=../../public/level.schema.json
id: 20-glass-doors
chapter: change
course: { minutes: 10, difficulty: 2, skills: [balancing], buildsOn: [19-four-ways-in] }
examMinutes: 15
weekday: thursday
starts: "13:00"
deadline: 4h
horizon: 720h
mailUsers: 300
clients: { outlook: 2, owa: 1 }
frontEnds: [WEB1, WEB2]
certification: [70-293.plan-balancing, 70-293.run-balancing, 70-284.protocols, server-plus.availability]
tools:
  - cluster-administrator
  - event-viewer
  - cluster-log
  - services
  - command-prompt
  - network-connections
  - nlb-manager
  - disk-management
  - users-and-computers
  - task-manager
  - system-properties

devices:
  - { name: WEB1, model: server-2u, rack: A, unit: 17, on: true }
  - { name: WEB2, model: server-2u, rack: A, unit: 15, on: true }
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

# The cluster has two power feeds, two storage paths and a dedicated heartbeat cable.
cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: UPS-A/out2, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out1, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out3, to: NODE1/psu2 }
  - { kind: power, from: PDU-A/out2, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out4, to: NODE2/psu2 }
  - { kind: power, from: PDU-A/out3, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-A/out5, to: ARRAY1/psu2 }
  - { kind: power, from: PDU-A/out4, to: WEB1/psu1 }
  - { kind: power, from: UPS-A/out6, to: WEB1/psu2 }
  - { kind: power, from: PDU-A/out5, to: WEB2/psu1 }
  - { kind: power, from: PDU-A/out6, to: WEB2/psu2 }
  - { kind: lan, from: WEB1/nic1, to: LAN-SW1/4 }
  - { kind: lan, from: WEB2/nic1, to: LAN-SW1/5 }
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
  - { name: WEB1, device: WEB1, edition: standard, exchangePrerequisites: true }
  - { name: WEB2, device: WEB2, edition: standard, exchangePrerequisites: true }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1
  exchangePrepared: true
  administrativeGroups: [First Administrative Group]
  routingGroups: [First Routing Group]

# The back-end cluster is complete. Only WEB1 has a static IP address, and there is no NLB cluster yet.
past:
  presets: [windows-prepared, two-node-cluster, msdtc, exchange-on-node1, exchange-on-node2, first-evs]
  steps:
    - do:
        type: configureConnection
        node: WEB1
        adapter: nic1
        name: Public
        address: 10.1.0.51
        mask: 255.255.0.0
        gateway: 10.1.0.1
        dns: [10.1.0.10]
        registerInDns: true
        netbios: true
  lasts: 24h

plan:
  - { kind: connection, node: WEB1, address: 10.1.0.51, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }

objectives:
  - id: doors
    need: { kind: everyoneServed }
    plan:
      - { kind: connection, node: WEB2, address: 10.1.0.52, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
      - kind: nlbCluster
        name: mail.corp.example
        address: 10.1.0.50
        mask: 255.255.0.0
        mode: unicast
        ports: [80, 443]
        hosts: [WEB1, WEB2]
  - id: survive
    need: { kind: faultSurvived, fault: door-jams }
    after: [doors]
  - id: again
    need: { kind: everyoneServed }
    after: [survive]

faults:
  - id: door-jams
    kind: hang
    target: { kind: node, node: WEB1 }
    when: { kind: everyoneServed }
    delay: [20m, 40m]
