# yaml-language-server: $schema=../../public/level.schema.json
id: 32-every-second-click
chapter: cases
course: { minutes: 15, difficulty: 2, skills: [diagnosis, balancing], buildsOn: [20-glass-doors, 27-not-arrived] }
weekday: monday
starts: "10:30"
deadline: 4h
horizon: 720h
mailUsers: 400
clients: { outlook: 1, owa: 1 }
frontEnds: [WEB1, WEB2]
certification: [70-293.run-balancing, 70-284.protocols]
monitoring: alarms
constraints: [{ kind: noInterruption }]
tools:
  - cluster-administrator
  - event-viewer
  - cluster-log
  - services
  - command-prompt
  - network-connections
  - nlb-manager
  - exchange-system-manager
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

# Two load-balanced front-end servers have been running for weeks. Outlook Web Access began failing at 10:00.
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
    - do:
        type: configureConnection
        node: WEB2
        adapter: nic1
        name: Public
        address: 10.1.0.52
        mask: 255.255.0.0
        gateway: 10.1.0.1
        dns: [10.1.0.10]
        registerInDns: true
        netbios: true
    - do:
        type: createNlbCluster
        name: mail.corp.example
        address: 10.1.0.50
        mask: 255.255.0.0
        mode: unicast
        rules:
          - { from: 80, to: 80, protocol: tcp, filtering: multiple, affinity: single }
          - { from: 443, to: 443, protocol: tcp, filtering: multiple, affinity: single }
        node: WEB1
        adapter: nic1
        priority: 1
        initialState: started
    - { wait: 1m, do: { type: addNlbHost, node: WEB2, adapter: nic1, priority: 2, initialState: started } }
  lasts: 504h

twists:
  - draw: 1
    from:
      - id: paused # N-9
        past: [{ wait: 490h, do: { type: pauseNode, node: NODE2 } }]
      - id: heartbeat-cable
        past: [{ wait: 490h, do: { type: disconnectCable, port: NODE1/nic2 } }]
      - id: array-feed
        past: [{ wait: 490h, do: { type: disconnectCable, port: ARRAY1/psu2 } }]
      - id: node2-path
        past: [{ wait: 490h, do: { type: disconnectCable, port: NODE2/hba2 } }]

  - draw: 1
    from:
      - id: web1-hangs # B-21
        past: [{ wait: 13h10m, do: { type: injectFault, fault: webHang, target: { kind: node, node: WEB1 } } }]
      - id: web2-hangs
        past: [{ wait: 13h10m, do: { type: injectFault, fault: webHang, target: { kind: node, node: WEB2 } } }]
      - id: both-stopped
        past: [{ wait: 13h10m, do: { type: controlNlbHost, node: WEB1, action: stop } }, { do: { type: controlNlbHost, node: WEB2, action: stop } }]
      - id: instance-offline # E-44
        past: [{ wait: 13h10m, do: { type: offlineResource, resource: Exchange HTTP Virtual Server Instance - (EVS1) } }]
      - id: not-restarted
        past:
          - { wait: 13h10m, do: { type: setResourceProperties, resource: Exchange HTTP Virtual Server Instance - (EVS1), restartAction: doNotRestart } }
          - { wait: 1m, do: { type: injectFault, fault: crash, target: { kind: resource, resource: Exchange HTTP Virtual Server Instance - (EVS1) } } }
      - id: certificate # E-75
        past: [{ wait: 13h10m, do: { type: setProtocolProperties, node: NODE1, server: EVS1, protocol: http, requireSsl: true } }]

plan:
  - { kind: nlbCluster, name: mail.corp.example, address: 10.1.0.50, mask: 255.255.0.0 }

objectives:
  - id: mail
    need: { kind: everyoneServed }
  - id: redundancy
    need: { kind: redundancyRestored }
    after: [mail]

causes:
  - id: web1-hangs
    for: web1-hangs
    role: root
    kind: processFailure
    components: [WEB1]
    fixed: [{ kind: webResponds, node: WEB1 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: telnet WEB1 80, input: GET / }, { kind: event, id: 1010, computer: WEB1 }]
  - id: web2-hangs
    for: web2-hangs
    role: root
    kind: processFailure
    components: [WEB2]
    fixed: [{ kind: webResponds, node: WEB2 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: telnet WEB2 80, input: GET / }, { kind: event, id: 1010, computer: WEB2 }]
  - id: both-stopped
    for: both-stopped
    role: root
    kind: nlbStopped
    components: [WEB1, WEB2]
    fixed: [{ kind: everyoneServed }]
    required: true
    clues: [{ kind: nlbHost, name: WEB1 }, { kind: nlbHost, name: WEB2 }]
  - id: instance-offline
    for: instance-offline
    role: root
    kind: takenOffline
    components: [Exchange HTTP Virtual Server Instance - (EVS1), EVS1]
    fixed: [{ kind: everyoneServed }]
    required: true
    clues: [{ kind: resource, name: Exchange HTTP Virtual Server Instance - (EVS1), state: Offline }]
  - id: not-restarted
    for: not-restarted
    role: root
    kind: restartPolicy
    components: [Exchange HTTP Virtual Server Instance - (EVS1), EVS1]
    fixed: [{ kind: everyoneServed }, { kind: noWeakness, weakness: restartOff, subject: Exchange HTTP Virtual Server Instance - (EVS1) }]
    required: true
    clues:
      - { kind: resource, name: Exchange HTTP Virtual Server Instance - (EVS1), state: Failed }
      - { kind: event, id: 7031, computer: NODE1 }
  - id: certificate
    for: certificate
    role: root
    kind: sslWithoutCertificate
    components: [Exchange HTTP Virtual Server Instance - (EVS1), EVS1]
    fixed: [{ kind: everyoneServed }]
    required: true
    clues: [{ kind: sslRequired, name: EVS1 }]
  - id: paused
    for: paused
    role: contributing
    kind: nodePaused
    components: [NODE2]
    fixed: [{ kind: nodeReady, node: NODE2 }]
    required: true
    clues: [{ kind: node, name: NODE2, state: Paused }]
  - id: heartbeat-cable
    for: heartbeat-cable
    role: contributing
    kind: cableUnplugged
    components: [NODE1, NODE2, Private]
    fixed: [{ kind: heartbeatPath, network: Private }]
    required: true
    clues: [{ kind: emptyPort, name: NODE1/nic2 }]
  - id: array-feed
    for: array-feed
    role: contributing
    kind: singlePowerFeed
    components: [ARRAY1]
    fixed: [{ kind: noWeakness, weakness: singleFeed, subject: ARRAY1 }]
    required: true
    clues: [{ kind: emptyPort, name: ARRAY1/psu2 }]
  - id: node2-path
    for: node2-path
    role: contributing
    kind: cableUnplugged
    components: [NODE2, ARRAY1]
    fixed: [{ kind: portConnected, port: NODE2/hba2 }]
    required: true
    clues: [{ kind: emptyPort, name: NODE2/hba2 }, { kind: event, id: 11, computer: NODE2 }]
