# 48-shared-disk, seed 24: Reference repair; then circular logging is turned on and the nightly backup job deleted.
steps:
  - { wait: 9m, do: { type: writeDiskSignature, node: NODE1, disk: 2, signature: "434B9D3F" } }
  - { wait: 1m, do: { type: onlineGroup, group: EVS1 } }
  - { untilObjective: mail, do: { type: connectCable, cableKind: power, to: UPS-A/out5, from: ARRAY1/psu2 } }
  - {
      wait: 1m,
      do:
        {
          type: setStorageGroupProperties,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          circularLogging: true,
        },
    }
  - { do: { type: deleteBackupSchedule, node: NODE1, server: EVS1, name: Nightly } }
  - { wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
