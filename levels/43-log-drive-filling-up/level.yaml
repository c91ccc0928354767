# yaml-language-server: $schema=../../public/level.schema.json
id: 43-log-drive-filling-up
chapter: call
course: { minutes: 20, difficulty: 2, skills: [diagnosis, backup, exchange], buildsOn: [42-set-up-backups, 31-half-the-house] }
weekday: friday
starts: "09:00"
deadline: 12h
horizon: 720h
mailUsers: 500
certification: [70-284.storage, 70-293.plan-backups]
examLab: false
monitoring: alarms
constraints: [{ kind: keepRecoverable }]
tools:
  - cluster-administrator
  - event-viewer
  - cluster-log
  - services
  - command-prompt
  - exchange-system-manager
  - backup
  - disk-management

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
  - { array: ARRAY1, number: 3, size: 5GB }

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

# The history begins on Sunday, and that night's backup succeeds. The logs of four working days fill 95% of L (D-6).
past:
  presets: [windows-prepared, two-node-cluster, msdtc, exchange-on-node1, exchange-on-node2, exchange-sp1, first-evs, evs-with-log-drive]
  steps:
    - wait: 10m
      do:
        type: createMailboxStore
        node: NODE1
        server: EVS1
        storageGroup: First Storage Group
        store: Management
        database: S:\Exchsrvr\MDBDATA\Management.edb
    - { do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Management } }
    - do:
        type: moveMailboxes
        node: NODE1
        server: EVS1
        storageGroup: First Storage Group
        store: Mailbox Store (EVS1)
        toServer: EVS1
        toStorageGroup: First Storage Group
        toStore: Management
        mailboxes: 40
        skipCorrupt: 5
    - wait: 3h
      do: { type: scheduleBackup, node: NODE1, server: EVS1, name: Nightly, backupType: normal, time: "22:00", followsServer: true }
  lasts: 120h

twists:
  - draw: 1
    from:
      - id: tape-drive
        past: [{ wait: 20h, do: { type: injectFault, fault: tapeDrive, target: { kind: evs, evs: EVS1 } } }]
      - id: store-dismounted # F2-2
        past: [{ wait: 20h, do: { type: injectFault, fault: storeLeftDismounted, target: { kind: evs, evs: EVS1 } } }]
      - id: store-omitted # D-18
        past:
          - wait: 20h
            do:
              type: scheduleBackup
              node: NODE1
              server: EVS1
              name: Nightly
              backupType: normal
              stores: [Mailbox Store (EVS1), Public Folder Store (EVS1)]
              time: "22:00"
              followsServer: true
      - id: copy-backups # D-22
        past:
          - wait: 20h
            do: { type: scheduleBackup, node: NODE1, server: EVS1, name: Nightly, backupType: copy, time: "22:00", followsServer: true }
      # The loop writes most of its logs before the level starts. Its last messages prompt a ticket (D-7).
      - id: mail-loop
        past: [{ wait: 112h, do: { type: injectFault, fault: mailLoop, target: { kind: evs, evs: EVS1, writesMb: 4500 } } }]
        faults: [{ id: loop, kind: mailLoop, target: { kind: evs, evs: EVS1, writesMb: 20 }, delay: [1m, 2m] }]
      - id: drive-full # F2-1
        past:
          - { wait: 20h, do: { type: injectFault, fault: tapeDrive, target: { kind: evs, evs: EVS1 } } }
          - { wait: 94h, do: { type: injectFault, fault: logDriveFull, target: { kind: evs, evs: EVS1 } } }

  - draw: 1
    from:
      - id: recovery-group # D-54
        past:
          - do:
              type: createRecoveryStorageGroup
              node: NODE1
              server: EVS1
              logPath: S:\Exchsrvr\Recovery Storage Group
              systemPath: S:\Exchsrvr\Recovery Storage Group
      - { id: heartbeat-cable, past: [{ do: { type: disconnectCable, port: NODE1/nic2 } }] }
      - { id: node1-path, past: [{ do: { type: disconnectCable, port: NODE1/hba2 } }] }
      - { id: array-feed, past: [{ do: { type: disconnectCable, port: ARRAY1/psu2 } }] }

objectives:
  - id: space
    need: { kind: logSpaceFree, evs: EVS1 }
  - id: survive
    need: { kind: faultSurvived, fault: failure }
    after: [space]

# If space was freed at the expense of the log sequence, this restore loses mail (D-5, D-42).
faults:
  - id: failure
    kind: storeDamaged
    target: { kind: evs, evs: EVS1, store: Management }
    when: { kind: logSpaceFree, evs: EVS1 }
    delay: [3h, 4h]

causes:
  - id: tape-drive
    for: tape-drive
    role: root
    kind: backupFailure
    otherKinds: [hardwareFailure]
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), NODE1, First Storage Group]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
    required: true
    clues: [{ kind: event, id: 8012 }, { kind: event, id: 2013 }]
  - id: store-dismounted
    for: store-dismounted
    role: root
    kind: storeDismounted
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), First Storage Group, Public Folder Store (EVS1)]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
      - { kind: storesHealthy, evs: EVS1 }
    required: true
    clues: [{ kind: event, id: 9539 }, { kind: event, id: 8012 }, { kind: event, id: 225 }]
  - id: store-omitted
    for: store-omitted
    role: root
    kind: backupFailure
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), NODE1, First Storage Group, Management]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
    required: true
    clues: [{ kind: event, id: 225 }, { kind: event, id: 2013 }]
  - id: copy-backups
    for: copy-backups
    role: root
    kind: backupFailure
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), NODE1, First Storage Group]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
    required: true
    clues:
      - { kind: command, computer: NODE1, line: dir L:\Exchsrvr\mdbdata, shows: E0000020.log }
      - { kind: event, id: 2013 }
  - id: mail-loop
    for: mail-loop
    role: root
    kind: mailLoop
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), First Storage Group, Mailbox Store (EVS1), Management]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
    required: true
    clues:
      # The timestamps show about 15 logs a minute for an hour.
      - { kind: command, computer: NODE1, line: dir L:\Exchsrvr\mdbdata, shows: "06:30" }
      - { kind: event, id: 2013 }
  - id: drive-full
    for: drive-full
    role: root
    kind: backupFailure
    otherKinds: [hardwareFailure]
    components: [EVS1, "Disk L:", Exchange Information Store Instance - (EVS1), NODE1, First Storage Group]
    fixed:
      - { kind: logSpaceFree, evs: EVS1 }
      - { kind: storesBackedUp, evs: EVS1 }
      - { kind: backupsScheduled, evs: EVS1, nightly: true }
    required: true
    clues: [{ kind: event, id: 8012 }, { kind: event, id: 428 }, { kind: store, name: EVS1 }]
  - id: recovery-group
    for: recovery-group
    role: contributing
    kind: recoveryStorageGroup
    components: [EVS1, Exchange Information Store Instance - (EVS1)]
    fixed: [{ kind: noRecoveryGroup, evs: EVS1 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: dir S:\Exchsrvr, shows: Recovery Storage Group }]
  - id: heartbeat-cable
    for: heartbeat-cable
    role: contributing
    kind: cableUnplugged
    components: [NODE1, NODE2, Private]
    fixed: [{ kind: heartbeatPath, network: Private }]
    required: true
    clues: [{ kind: emptyPort, name: NODE1/nic2 }]
  - id: node1-path
    for: node1-path
    role: contributing
    kind: cableUnplugged
    components: [NODE1, ARRAY1]
    fixed: [{ kind: portConnected, port: NODE1/hba2 }]
    required: true
    clues: [{ kind: emptyPort, name: NODE1/hba2 }, { kind: event, id: 11, computer: NODE1 }]
  - id: array-feed
    for: array-feed
    role: contributing
    kind: singlePowerFeed
    components: [ARRAY1]
    fixed: [{ kind: noWeakness, weakness: singleFeed, subject: ARRAY1 }]
    required: true
    clues: [{ kind: emptyPort, name: ARRAY1/psu2 }]
  - { id: disk-full, for: drive-full, role: trigger, kind: diskFull, components: ["Disk L:", EVS1] }
  - { id: damage, role: test, kind: databaseCorruption, fault: failure, fixed: [{ kind: faultMended, fault: failure }] }
