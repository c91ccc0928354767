# 48-shared-disk, seed 26: After the LUN loss only the mailbox store is restored; the public store is mounted blank.
steps:
  - { name: lun, wait: 8m, do: { type: replaceArrayDisk, disk: 2 } }
  - { name: lun, wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - {
      name: lun,
      wait: 1m,
      do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S },
    }
  - {
      name: resource,
      wait: 3m,
      patience: 10m,
      do:
        {
          type: createResource,
          resource: "New Disk S",
          description: "",
          resourceType: "Physical Disk",
          group: EVS1,
          separateMonitor: false,
          possibleOwners: [],
          dependsOn: [],
          parameters: { disk: S },
        },
    }
  - { name: replace, wait: 2m, do: { type: replaceDiskResource, resource: "Disk S:", by: "New Disk S" } }
  - { name: replace, wait: 1m, do: { type: deleteResource, resource: "Disk S:" } }
  - { name: online, wait: 30s, do: { type: onlineGroup, group: EVS1 } }
  - {
      name: restore,
      wait: 4m,
      do:
        {
          type: setStoreProperties,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
          canBeOverwritten: true,
        },
    }
  - {
      name: restore,
      wait: 30s,
      do:
        {
          type: setStoreProperties,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
          canBeOverwritten: true,
        },
    }
  - {
      name: restore,
      wait: 3m,
      do:
        {
          type: restoreStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
          folder: "S:\\Restore",
          lastRestoreSet: true,
          mountAfterRestore: true,
        },
    }
  - {
      untilObjective: mail,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
        },
    }
  - {
      name: prepare,
      untilObjective: mail,
      do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 },
    }
  - { name: test, wait: 3m, untilObjective: mail, do: { type: moveGroup, group: EVS1, to: NODE2 } }
