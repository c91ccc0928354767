# yaml-language-server: $schema=../../public/level.schema.json
id: 73-quarantined-node
chapter: cases
course: { minutes: 20, difficulty: 3, skills: [diagnosis, networks, cabling], buildsOn: [69-two-nodes-and-a-witness] }
generation: current
weekday: friday
starts: "07:30"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.troubleshooting, server-plus.hardware-faults]
examLab: false
monitoring: alarms
tools: [failover-cluster-manager, powershell]

devices:
  - { name: PDU-B, model: power-strip-8, rack: A, unit: 17, on: true }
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
  lasts: 2h

twists:
  # NODE2 has left the cluster three times (WS-48), and the same fault keeps recurring during the run.
  - draw: 1
    from:
      - id: adapter
        past:
          - { wait: 2m, do: { type: disconnectCable, port: NODE2/nic2 } }
          - { wait: 80m, do: { type: injectFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
          - { wait: 1m, do: { type: healFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
          - { wait: 8m, do: { type: injectFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
          - { wait: 1m, do: { type: healFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
          - { wait: 8m, do: { type: injectFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
          - { wait: 1m, do: { type: healFault, fault: nic, target: { kind: port, port: NODE2/nic1 } } }
        faults:
          - id: link-drops
            kind: nic
            target: { kind: port, port: NODE2/nic1 }
            delay: [2m, 2m]
            flapping: { bad: 2m, good: 3m }
      - id: power
        past:
          - { wait: 80m, do: { type: disconnectCable, port: NODE2/psu1 } }
          - { do: { type: connectCable, cableKind: power, from: PDU-B/out1, to: NODE2/psu1 } }
          - { do: { type: disconnectCable, port: NODE2/psu2 } }
          - { do: { type: connectCable, cableKind: power, from: PDU-B/out2, to: NODE2/psu2 } }
          - { wait: 2m, do: { type: injectFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 1m, do: { type: healFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE2 } }
          - { wait: 8m, do: { type: injectFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 1m, do: { type: healFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE2 } }
          - { wait: 8m, do: { type: injectFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 1m, do: { type: healFault, fault: switch, target: { kind: device, device: PDU-B } } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE2 } }
        faults:
          - id: power-drops
            kind: switch
            target: { kind: device, device: PDU-B }
            delay: [2m, 2m]
            flapping: { bad: 1m, good: 40m }
      - id: threshold
        past:
          - { wait: 2m, do: { type: setMembershipSettings, sameSubnetThreshold: 3 } }
          - { wait: 80m, do: { type: injectFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: injectFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
          - { wait: 8s, do: { type: healFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: healFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
          - { wait: 8m, do: { type: injectFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: injectFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
          - { wait: 8s, do: { type: healFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: healFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
          - { wait: 8m, do: { type: injectFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: injectFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
          - { wait: 8s, do: { type: healFault, fault: cut, target: { kind: network, network: Public, between: [[NODE1], [NODE2]] } } }
          - { do: { type: healFault, fault: cut, target: { kind: network, network: Private, between: [[NODE1], [NODE2]] } } }
        faults:
          - id: public-delay
            kind: cut
            target: { kind: network, network: Public, between: [[NODE1], [NODE2]] }
            delay: [2m, 2m]
            flapping: { bad: 8s, good: 20m }
          - id: private-delay
            kind: cut
            target: { kind: network, network: Private, between: [[NODE1], [NODE2]] }
            delay: [2m, 2m]
            flapping: { bad: 8s, good: 20m }

  # The colleague has tried to stop the alerts.
  - draw: 1
    from:
      - id: no-vote
        past:
          - { wait: 2m, do: { type: setNodeWeight, node: NODE2, weight: 0 } }
      - id: no-witness
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: none } } }
      - id: loosened
        past:
          - { wait: 2m, do: { type: setMembershipSettings, quarantineThreshold: 50 } }

  - draw: 1
    from:
      - id: hang
        faults: [{ id: failure, kind: hang, target: { kind: ownerOfGroup, group: FS1 }, delay: [75m, 90m] }]
      - id: power-loss
        faults: [{ id: failure, kind: power, target: { kind: ownerOfGroup, group: FS1 }, delay: [75m, 90m] }]
      - id: service-crash
        faults: [{ id: failure, kind: serviceCrash, target: { kind: ownerOfGroup, group: FS1 }, delay: [75m, 90m] }]

constraints: [{ kind: noInterruption }, { kind: repairFirst }]

plan:
  - { kind: cables, from: [NODE1/nic1, NODE2/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE1/nic2, NODE2/nic2], to: [LAN-SW2] }
  - { kind: cables, from: [LAN-SW2], to: [NODE1/nic2, NODE2/nic2] }
  - { kind: connection, node: NODE1, address: 10.1.0.21, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
  - { kind: connection, node: NODE2, address: 10.1.0.22, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
  - { kind: connection, node: NODE1, address: 192.168.10.1, mask: 255.255.255.0 }
  - { kind: connection, node: NODE2, address: 192.168.10.2, mask: 255.255.255.0 }
  - { kind: powerCords, devices: [NODE1, NODE2, ARRAY1, DC1, LAN-SW1, LAN-SW2], sources: [PDU-A, UPS-A] }
  - { kind: setting, property: sameSubnetThreshold, value: 20 }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }
  - { kind: setting, property: witnessDisk, value: 1 }
  - { kind: setting, object: NODE1, property: nodeWeight, value: 1 }
  - { kind: setting, object: NODE2, property: nodeWeight, value: 1 }

objectives:
  - id: rejoin
    need: { kind: nodeUp, node: NODE2 }
    within: 1h
    despite: [link-drops, power-drops, public-delay, private-delay]
  # Without a witness, NODE2 gets the only vote (WS-73), so the same faults remove NODE1 instead.
  - id: keep
    need: { kind: nodeUp, node: NODE1 }
    despite: [link-drops, power-drops, public-delay, private-delay]
    after: [rejoin]
  - id: survive
    need: { kind: faultSurvived, fault: failure }
    after: [rejoin]

causes:
  - id: adapter
    for: adapter
    role: root
    kind: hardwareFailure
    fault: link-drops
    components: [NODE2, Public]
    fixed: [{ kind: faultMended, fault: link-drops }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Test-NetConnection 10.1.0.22 -InformationLevel Quiet", shows: "False" }
      - { kind: event, id: 27, computer: NODE2 }
      - { kind: linkLight, name: NODE2/nic1 }
  - id: private-cable
    for: adapter
    role: root
    kind: cableUnplugged
    components: [NODE2, LAN-SW2, Private]
    fixed: [{ kind: heartbeatPath, network: Private }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-NetAdapter Private -CimSession NODE2", shows: Disconnected }
      - { kind: emptyPort, name: NODE2/nic2 }
  - id: power
    for: power
    role: root
    kind: singlePowerFeed
    otherKinds: [powerLoss, hardwareFailure]
    components: [NODE2, PDU-B]
    fixed: [{ kind: powerCords, devices: [NODE2], sources: [PDU-A, UPS-A] }]
    required: true
    clues:
      - { kind: event, id: 41, computer: NODE2 }
      - { kind: event, id: 6008, computer: NODE2 }
      - { kind: sharedFeed, name: NODE2 }
  - id: threshold
    for: threshold
    role: root
    kind: heartbeatThreshold
    components: [NODE1, NODE2, Public, Private, Cluster Group, Cluster Name]
    fixed: [{ kind: noWeakness, weakness: heartbeatThreshold, subject: FILECLUS }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "(Get-Cluster).SameSubnetThreshold", shows: "3" }
  - id: no-vote
    for: no-vote
    role: contributing
    kind: nodeVotes
    components: [NODE2]
    fixed: [{ kind: noWeakness, weakness: voteRemoved, subject: NODE2 }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterNode | where NodeWeight -eq 0", shows: NODE2 }
  - id: no-witness
    for: no-witness
    role: contributing
    kind: nodeVotes
    components: [Cluster Group, Cluster Disk 1]
    fixed: [{ kind: noWeakness, weakness: witnessMissing, subject: FILECLUS }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterQuorum", lacks: Cluster Disk 1 }
  - id: loosened
    for: loosened
    role: contributing
    kind: heartbeatThreshold
    components: [Cluster Group, Cluster Name]
    fixed: [{ kind: noWeakness, weakness: quarantineLoosened, subject: FILECLUS }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "(Get-Cluster).QuarantineThreshold", shows: "50" }
  - { id: hang, for: hang, role: test, kind: windowsHang, fault: failure, fixed: [{ kind: nodeReady }] }
  - { id: power-loss, for: power-loss, role: test, kind: powerLoss, fault: failure, fixed: [{ kind: nodeReady }] }
  - { id: service-crash, for: service-crash, role: test, kind: clusterServiceStopped, fault: failure, fixed: [{ kind: nodeReady }] }
