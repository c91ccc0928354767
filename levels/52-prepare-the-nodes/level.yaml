# yaml-language-server: $schema=../../public/level.schema.json
id: 52-prepare-the-nodes
chapter: foundation
course: { minutes: 8, difficulty: 1, skills: [networks, windows], buildsOn: [51-cable-the-cluster] }
weekday: friday
starts: "09:00"
deadline: 8h
horizon: 720h
mailUsers: 200
certification: [70-223.prepare-hardware]
coach: on
tools:
  - network-connections
  - users-and-computers
  - command-prompt
  - event-viewer

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9 }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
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

# NODE1 is still running from the previous lab.
past:
  lasts: 30m

objectives:
  # The nodes' objectives are milestones, because the test interrupts one of their networks.
  - id: first-node
    need: { kind: nodeNetworked, node: NODE1 }
    plan:
      - { kind: connection, node: NODE1, address: 10.1.0.21, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
      - { kind: connection, node: NODE1, address: 192.168.10.1, mask: 255.255.255.0 }
    standing: false
  - id: account
    need: { kind: serviceAccountReady }
    plan:
      - { kind: serviceAccount, name: svc-cluster, password: Heart-8eat }
    after: [first-node]
    colleague:
      steps:
        - do:
            type: createUser
            name: svc-cluster
            displayName: Cluster Service
            password: Heart-8eat
            passwordNeverExpires: true
            mustChangePassword: false
  - id: second-node
    need: { kind: nodeNetworked, node: NODE2 }
    plan:
      - { kind: connection, node: NODE2, address: 10.1.0.22, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
      - { kind: connection, node: NODE2, address: 192.168.10.2, mask: 255.255.255.0 }
    after: [account]
    standing: false
    solo: true
    steps:
      - { id: start, need: { kind: nodeRunning, node: NODE2 } }
      - { id: addresses, need: { kind: nodeNetworked, node: NODE2 } }
    colleague:
      steps:
        - { do: { type: pressPowerButton, device: NODE2 } }
        - name: public
          patience: 5m
          do:
            type: configureConnection
            node: NODE2
            adapter: nic1
            name: Public
            address: 10.1.0.22
            mask: 255.255.0.0
            gateway: 10.1.0.1
            dns: [10.1.0.10]
            registerInDns: true
            netbios: true
        - name: private
          do:
            type: configureConnection
            node: NODE2
            adapter: nic2
            name: Private
            address: 192.168.10.2
            mask: 255.255.255.0
            gateway: ""
            dns: []
            registerInDns: false
            netbios: false
      mistakes:
        - id: wrong-subnet
          leaveOut: [private]
          insert:
            - after: private
              steps:
                - do:
                    type: configureConnection
                    node: NODE2
                    adapter: nic2
                    name: Private
                    address: 192.168.100.2
                    mask: 255.255.255.0
                    gateway: ""
                    dns: []
                    registerInDns: false
                    netbios: false
          fixed: [{ kind: connection, node: NODE2, address: 192.168.10.2, mask: 255.255.255.0 }]
        - id: wrong-dns
          leaveOut: [public]
          insert:
            - after: public
              steps:
                - patience: 5m
                  do:
                    type: configureConnection
                    node: NODE2
                    adapter: nic1
                    name: Public
                    address: 10.1.0.22
                    mask: 255.255.0.0
                    gateway: 10.1.0.1
                    dns: [10.1.0.1]
                    registerInDns: true
                    netbios: true
          fixed:
            - { kind: connection, node: NODE2, address: 10.1.0.22, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
        - id: disabled
          insert:
            - after: private
              steps: [{ do: { type: setConnectionEnabled, node: NODE2, adapter: nic2, enabled: false } }]
          fixed: [{ kind: nodeNetworked, node: NODE2 }]
  - id: test
    need: { kind: runsOnOnePath, node: NODE1, cables: network, port: NODE1/nic1 }
    after: [second-node]
  - id: restore
    need: { kind: nodeNetworked, node: NODE1 }
    after: [test]
