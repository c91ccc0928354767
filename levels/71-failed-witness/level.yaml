# yaml-language-server: $schema=../../public/level.schema.json
id: 71-failed-witness
chapter: cases
course: { minutes: 15, difficulty: 2, skills: [diagnosis, quorum], buildsOn: [69-two-nodes-and-a-witness] }
generation: current
weekday: monday
starts: "08:00"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.availability, server-plus.troubleshooting]
examLab: false
monitoring: alarms
tools: [failover-cluster-manager, powershell]

devices:
  - { name: MGMT1, model: server-2u-pci, rack: A, unit: 17, on: true }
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
  - { kind: power, from: PDU-A/out5, to: MGMT1/psu1 }
  - { kind: power, from: UPS-A/out6, to: MGMT1/psu2 }
  - { kind: lan, from: MGMT1/nic1, to: LAN-SW1/8 }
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
  - { name: MGMT1, device: MGMT1 }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1

past:
  presets: [addresses-and-account, file-server-disks, file-server-cluster]
  steps:
    - wait: 2m
      do:
        type: configureConnection
        node: MGMT1
        adapter: nic1
        name: Public
        address: 10.1.0.15
        mask: 255.255.0.0
        gateway: 10.1.0.1
        dns: [10.1.0.10]
        registerInDns: true
        netbios: true
  # The cluster's next hourly retry (WS-63) comes too late for the failure, so the trainee must start the witness.
  lasts: 4h8m

twists:
  # The storage key is regenerated in every variant, so the briefing can state it without revealing the cause.
  - draw: 1
    from:
      - id: denied
        past:
          - { do: { type: setWitness, witness: { kind: share, path: '\\MGMT1\witness' } } }
          - { do: { type: injectFault, fault: witnessKey, target: { kind: cluster } } }
          - { wait: 1m, do: { type: injectFault, fault: witness, target: { kind: cluster } } }
      - id: host-off
        past:
          - { do: { type: setWitness, witness: { kind: share, path: '\\MGMT1\witness' } } }
          - { do: { type: injectFault, fault: witnessKey, target: { kind: cluster } } }
          - { wait: 1m, do: { type: shutDownComputer, node: MGMT1 } }
      - id: host-unplugged
        past:
          - { do: { type: setWitness, witness: { kind: share, path: '\\MGMT1\witness' } } }
          - { do: { type: injectFault, fault: witnessKey, target: { kind: cluster } } }
          - { wait: 1m, do: { type: disconnectCable, port: MGMT1/nic1 } }
      - id: key
        past:
          - { do: { type: setWitness, witness: { kind: cloud, account: corpwitness, accessKey: Key-One } } }
          - { wait: 1m, do: { type: injectFault, fault: witnessKey, target: { kind: cluster } } }
      - id: disk
        past:
          - { do: { type: injectFault, fault: witnessKey, target: { kind: cluster } } }
          - { wait: 1m, do: { type: injectFault, fault: disk, target: { kind: disk, letter: Q } } }

  - draw: 1
    from:
      - id: hang
        faults: [{ id: failure, kind: hang, target: { kind: ownerOfGroup, group: FS1 }, delay: [51m, 55m] }]
      - id: power-loss
        faults: [{ id: failure, kind: power, target: { kind: ownerOfGroup, group: FS1 }, delay: [51m, 55m] }]
      - id: service-crash
        faults: [{ id: failure, kind: serviceCrash, target: { kind: ownerOfGroup, group: FS1 }, delay: [51m, 55m] }]
      - id: node2-hang
        faults: [{ id: failure, kind: hang, target: { kind: node, node: NODE2 }, delay: [51m, 55m] }]

constraints: [{ kind: noInterruption }, { kind: noNeedlessCalls }]

plan:
  - { kind: connection, node: MGMT1, address: 10.1.0.15, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
  - { kind: powerCords, devices: [NODE1, NODE2, MGMT1], sources: [PDU-A, UPS-A] }
  - { kind: powerCords, devices: [LAN-SW1], sources: [UPS-A] }
  - { kind: powerCords, devices: [LAN-SW2], sources: [PDU-A] }
  - { kind: cables, from: [NODE1/nic1, NODE2/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE1/nic2, NODE2/nic2], to: [LAN-SW2] }
  - { kind: cables, from: [LAN-SW2], to: [NODE1/nic2, NODE2/nic2] }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }

objectives:
  - id: witness
    need: { kind: witnessOnline }
    within: 50m
  - id: survive
    need: { kind: faultSurvived, fault: failure }
    after: [witness]

causes:
  - id: denied
    for: denied
    role: root
    kind: witnessAccess
    components: [File Share Witness, MGMT1]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterResource | where State -ne Online", shows: File Share Witness }
      - { kind: command, computer: NODE1, line: "Get-SmbShareAccess witness -CimSession MGMT1", shows: Read }
  - id: host-off
    for: host-off
    role: root
    kind: turnedOff
    components: [MGMT1, File Share Witness]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterResource | where State -ne Online", shows: File Share Witness }
      - { kind: command, computer: NODE1, line: "Test-NetConnection MGMT1 -Port 445", shows: "False" }
      - { kind: powerLight, name: MGMT1 }
  - id: host-unplugged
    for: host-unplugged
    role: root
    kind: cableUnplugged
    components: [MGMT1, LAN-SW1, File Share Witness]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterResource | where State -ne Online", shows: File Share Witness }
      - { kind: command, computer: NODE1, line: "Test-NetConnection MGMT1 -Port 445", shows: "False" }
      - { kind: emptyPort, name: MGMT1/nic1 }
  - id: key
    for: key
    role: root
    kind: witnessKey
    components: [Cloud Witness]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterResource | where State -ne Online", shows: Cloud Witness }
      - { kind: clusterLog, entry: resource.failed, computer: NODE1 }
  - id: disk
    for: disk
    role: root
    kind: hardwareFailure
    components: [Cluster Disk 1, ARRAY1]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterResource | where State -ne Online", shows: Cluster Disk 1 }
      - { kind: event, id: 1034, computer: NODE1 }
  - { id: hang, for: hang, role: test, kind: windowsHang, fault: failure, fixed: [{ kind: nodeReady }] }
  - { id: power-loss, for: power-loss, role: test, kind: powerLoss, fault: failure, fixed: [{ kind: nodeReady }] }
  - { id: service-crash, for: service-crash, role: test, kind: clusterServiceStopped, fault: failure, fixed: [{ kind: nodeReady }] }
  - { id: node2-hang, for: node2-hang, role: test, kind: windowsHang, fault: failure, fixed: [{ kind: nodeReady }] }
