# yaml-language-server: $schema=../../public/level.schema.json
id: 27-not-arrived
chapter: cases
course: { minutes: 15, difficulty: 2, skills: [diagnosis, failover], buildsOn: [06-somebody-elses-cluster] }
weekday: tuesday
starts: "07:40"
deadline: 4h
horizon: 720h
mailUsers: 400
certification: [70-284.run-clusters, 70-293.recover-nodes, server-plus.troubleshooting]
monitoring: alarms
tools:
  - cluster-administrator
  - event-viewer
  - cluster-log
  - services
  - command-prompt
  - network-connections
  - disk-management
  - users-and-computers
  - local-security-policy
  - date-and-time
  - task-manager
  - system-properties

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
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

# NODE1 went down 15 minutes ago, and EVS1 cannot come online on NODE2.
past:
  presets: [windows-prepared, two-node-cluster, msdtc, exchange-on-node1, exchange-on-node2, first-evs]
  steps:
    - { wait: 400h, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    - { wait: 10m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  lasts: 504h

twists:
  - draw: 1
    from:
      - id: address # F-21
        past: [{ wait: 103h, do: { type: injectFault, fault: duplicateAddress, target: { kind: resource, resource: EVS1 IP Address } } }]
      - id: registration # F-23
        past: [{ wait: 103h, do: { type: injectFault, fault: dns, target: { kind: cluster } } }]
      - id: clock # F-31
        past: [{ wait: 103h, do: { type: setClock, node: NODE2, aheadSeconds: -1500 } }]
      - id: right # F-26
        past:
          - { wait: 103h, do: { type: setUserRight, node: NODE2, right: actAsSystem, account: svc-cluster, granted: false } }
          - { do: { type: restartComputer, node: NODE2 } }
      - id: resolver # L-46
        past:
          - wait: 103h
            do:
              type: configureConnection
              node: NODE2
              adapter: nic1
              name: Public
              address: 10.1.0.22
              mask: 255.255.0.0
              gateway: 10.1.0.1
              dns: [10.1.0.11]
              registerInDns: true
              netbios: true
      - id: hidden-disk # L-59
        past: [{ wait: 103h, do: { type: setLunMask, disk: 2, nodes: [NODE1] } }]

      - id: second-name # F-22
        past:
          - wait: 103h
            do:
              type: createResource
              resource: EVS1 Old Name
              description: Name of the server before, for old profiles
              resourceType: Network Name
              group: EVS1
              separateMonitor: false
              possibleOwners: []
              dependsOn: [EVS1 IP Address]
              parameters: { networkName: POST, requireDns: false, requireKerberos: false }
          - { do: { type: offlineResource, resource: EVS1 System Attendant } }
          - patience: 10m
            do: { type: setResourceProperties, resource: EVS1 System Attendant, addDependency: [EVS1 Old Name] }
          - { do: { type: onlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: injectFault, fault: duplicateName, target: { kind: resource, resource: EVS1 Old Name } } }

  - draw: 1
    from:
      - id: hang
        past: [{ wait: 15m, do: { type: injectFault, fault: hang, target: { kind: node, node: NODE1 } } }]
      - id: cords
        past: [{ wait: 15m, do: { type: injectFault, fault: power, target: { kind: node, node: NODE1 } } }]
      - id: shut-down
        past: [{ wait: 15m, do: { type: shutDownComputer, node: NODE1 } }]
      - id: stopped
        past: [{ wait: 15m, do: { type: stopClusterService, node: NODE1 } }]

plan:
  - { kind: networkName, of: cluster, name: MAILCLUS, address: 10.1.0.30 }
  - { kind: networkName, of: virtualServer, name: EVS1, address: 10.1.0.31, spareAddress: 10.1.0.41 }

objectives:
  - id: mail
    need: { kind: everyoneServed }
  - id: redundancy
    need: { kind: redundancyRestored }
    after: [mail]

causes:
  - id: address
    for: address
    role: root
    kind: duplicateAddress
    components: [EVS1 IP Address, EVS1]
    fixed:
      - { kind: canHost, group: EVS1, node: NODE2 }
      - { kind: everyoneServed }
      - { kind: networkName, of: virtualServer, name: EVS1, address: 10.1.0.31, spareAddress: 10.1.0.41, mask: 255.255.0.0 }
    required: true
    clues:
      - { kind: event, id: 1049, computer: NODE2 }
      - { kind: resource, name: EVS1 IP Address, state: Failed }
  - id: registration
    for: registration
    role: root
    kind: dnsRegistration
    components: [dns-service, DC1, EVS1 Network Name]
    fixed: [{ kind: canHost, group: EVS1, node: NODE2 }, { kind: everyoneServed }, { kind: noFault, faultKind: dns }]
    required: true
    clues: [{ kind: event, id: 1196, computer: NODE2 }]
  - id: clock
    for: clock
    role: root
    kind: clockSkew
    components: [NODE2]
    fixed: [{ kind: canHost, group: EVS1, node: NODE2 }, { kind: everyoneServed }]
    required: true
    clues: [{ kind: event, id: 36, computer: NODE2 }]
  - id: right
    for: right
    role: root
    kind: accountRights
    components: [NODE2, service-account]
    fixed: [{ kind: canHost, group: EVS1, node: NODE2 }, { kind: everyoneServed }]
    required: true
    clues:
      - { kind: resource, name: EVS1 Network Name, state: Failed }
      - { kind: clusterLog, entry: resource.failed, computer: NODE2 }
  - id: resolver
    for: resolver
    role: root
    kind: dnsServerAddress
    components: [NODE2]
    fixed:
      - { kind: canHost, group: EVS1, node: NODE2 }
      - { kind: everyoneServed }
      - { kind: connection, node: NODE2, address: 10.1.0.22, mask: 255.255.0.0, gateway: 10.1.0.1, dns: 10.1.0.10 }
    required: true
    clues:
      - { kind: event, id: 1211, computer: NODE2 }
      - { kind: command, computer: NODE2, line: ipconfig /all, shows: "10.1.0.11" }
  - id: hidden-disk
    for: hidden-disk
    role: root
    kind: lunMasking
    components: [ARRAY1, "Disk S:"]
    fixed: [{ kind: canHost, group: EVS1, node: NODE2 }, { kind: everyoneServed }]
    required: true
    clues: [{ kind: event, id: 1034, computer: NODE2 }, { kind: resource, name: "Disk S:", state: Failed }]
  - id: second-name
    for: second-name
    role: root
    kind: duplicateName
    components: [EVS1 Old Name, EVS1]
    fixed: [{ kind: canHost, group: EVS1, node: NODE2 }, { kind: everyoneServed }]
    required: true
    clues: [{ kind: event, id: 1052, computer: NODE2 }]
  - id: hang
    for: hang
    role: trigger
    kind: windowsHang
    components: [NODE1]
    fixed: [{ kind: nodeReady, node: NODE1 }]
    required: true
    clues: [{ kind: screen, name: NODE1 }]
  - id: cords
    for: cords
    role: trigger
    kind: powerLoss
    otherKinds: [cableUnplugged]
    components: [NODE1]
    fixed: [{ kind: nodeReady, node: NODE1 }]
    required: true
    clues: [{ kind: powerLight, name: NODE1 }, { kind: emptyPort, name: NODE1/psu1 }]
  - id: shut-down
    for: shut-down
    role: trigger
    kind: turnedOff
    components: [NODE1]
    fixed: [{ kind: nodeReady, node: NODE1 }]
    required: true
    clues: [{ kind: powerLight, name: NODE1 }]
  - id: stopped
    for: stopped
    role: trigger
    kind: clusterServiceStopped
    components: [NODE1]
    fixed: [{ kind: nodeReady, node: NODE1 }]
    required: true
    clues: [{ kind: event, id: 1063, computer: NODE1 }]
