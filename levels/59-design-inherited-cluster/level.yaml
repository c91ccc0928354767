# yaml-language-server: $schema=../../public/level.schema.json
id: 59-design-inherited-cluster
chapter: design
course: { minutes: 25, difficulty: 2, skills: [planning, cabling, networks], buildsOn: [55-design-small-office] }
examLab: false
weekday: monday
starts: "09:00"
deadline: 8760h
horizon: 8760h
mailUsers: 800
certification: [70-293.plan-clusters, 70-285.availability]
tools: [cluster-administrator, network-connections, command-prompt]
ratedPower: true

challenge:
  budget: 4000
  targetMinutes: 130
  ownedLicenses: { windowsEnterprise: 2, exchangeEnterprise: 2 }
  virtualServers: [{ activeNode: NODE1 }]
  year:
    targetMinutes: 65
    quarterlyBudget: 1500
    deliveryHours: 72
    repairDays: 14
    backupDays: 4
    faults: [hang, controllerRestart, memoryFragmented, staleRecord, dataDriveFull]
    proposals: [networkDriver, protectObjects, dynamicWins, resetPassword, blockRpc, desktopScanner, usbDisk, startOldServer, dismountPublicStore]
    quarters:
      - changes: [windowsUpdates]
        events:
          - { kind: power }
          - { kind: driveWarning }
          - { kind: proposal }
      - changes: [newPassword, powerWork]
        events:
          - { kind: power }
          - { kind: supply, followUp: { kind: supply, afterHours: 48 } }
          - { kind: proposal }
          - { kind: proposal }
          - { kind: software }
      - changes: [servicePack]
        events:
          - { kind: power }
          - { kind: device, model: uplink-switch-16 }
          - { kind: networkCard, followUp: { kind: networkCard, afterHours: 48 } }
          - { kind: proposal }
          - { kind: proposal }
          - { kind: software, fault: tapeDrive }
      - changes: [firmware]
        events:
          - { kind: power }
          - { kind: software, fault: serviceCrash }
          - { kind: drive, followUp: { kind: drive, afterHours: 120 } }
          - { kind: proposal }
          - { kind: software }
          - { kind: hardware }
    finale: { weight: 3, threat: { kind: activeNode, hours: 4 } }

devices:
  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 20 }
  - { name: NODE1, model: server-2u, rack: A, unit: 18 }
  - { name: NODE2, model: server-2u, rack: A, unit: 16 }
  - { name: DC1, model: server-1u, rack: A, unit: 15 }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 12 }
  - { name: PDU1, model: pdu-12, rack: A, unit: 4 }
  - { name: UPS1, model: ups-small, rack: A, unit: 2 }
  - { name: FEED1, model: building-feed, rack: A, unit: 1 }

# One power circuit, one storage path to the active node, and no standby owner.
cables:
  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
  - { kind: power, from: UPS1/out1, to: PDU1/psu1 }
  - { kind: power, from: PDU1/out1, to: NODE1/psu1 }
  - { kind: power, from: PDU1/out2, to: NODE1/psu2 }
  - { kind: power, from: PDU1/out3, to: NODE2/psu1 }
  - { kind: power, from: PDU1/out4, to: ARRAY1/psu1 }
  - { kind: power, from: PDU1/out5, to: LAN-SW1/psu1 }
  - { kind: power, from: PDU1/out6, to: DC1/psu1 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/1 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }

shelf:
  units: 24
  devices:
    - { model: server-2u-pci }
    - { model: server-2u }
    - { model: server-1u }
    - { model: controller-2u }
    - { model: uplink-switch-16 }
    - { model: core-switch-24 }
    - { model: hub-8 }
    - { model: building-feed }
    - { model: pdu-12 }
    - { model: ups-small }
    - { model: ups-large }
  cards:
    - { card: network }
    - { card: hba }

computers: []

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1
  exchangePrepared: true
  administrativeGroups: [First Administrative Group]
  routingGroups: [First Routing Group]

objectives:
  - { id: design, need: { kind: designSubmitted } }
