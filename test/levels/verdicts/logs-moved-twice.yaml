# 37-half-an-hour, seed 4711: The full log drive is freed with two moves while the clock is paused, and no backup follows.
steps:
  - { do: { type: backUpNode, node: NODE2, kind: asr, media: Tape } }
  - { untilFault: first, wait: 90s, do: { type: holdPowerButton, device: NODE1 } }
  - { wait: 5s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - { patience: 5m, do: { type: writeRecoveryFloppy, node: NODE2 } }
  - {
      untilFault: second,
      do:
        {
          type: moveLogFiles,
          node: NODE2,
          server: EVS1,
          storageGroup: First Storage Group,
          logs: [[2917, 2932]],
          destination: 'C:\logs',
        },
    }
  - {
      do:
        {
          type: moveLogFiles,
          node: NODE2,
          server: EVS1,
          storageGroup: First Storage Group,
          logs: [[2933, 3007]],
          destination: 'C:\logs',
        },
    }
  - {
      do:
        {
          type: mountStore,
          node: NODE2,
          server: EVS1,
          storageGroup: First Storage Group,
          store: Mailbox Store (EVS1),
        },
    }
  - {
      do:
        {
          type: mountStore,
          node: NODE2,
          server: EVS1,
          storageGroup: First Storage Group,
          store: Public Folder Store (EVS1),
        },
    }
  - {
      untilFault: colleague,
      wait: 90s,
      do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] },
    }
  - {
      untilFault: third,
      wait: 90s,
      do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out5 },
    }
  - { patience: 1m, do: { type: pressPowerButton, device: NODE2 } }
