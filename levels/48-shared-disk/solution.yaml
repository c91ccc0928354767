# The waits allow time to read the event logs and to work in the consoles.
steps:
  # Re-create the LUN, and give its new resource the dependents of the old one (H-32).
  - { for: destroyed, name: lun, wait: 8m, do: { type: replaceArrayDisk, disk: 2 } }
  - { for: destroyed, name: lun, wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { for: destroyed, name: lun, wait: 1m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
  - for: destroyed
    name: resource
    wait: 3m
    patience: 10m
    do:
      type: createResource
      resource: New Disk S
      description: ""
      resourceType: Physical Disk
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: S }
  - { for: destroyed, name: replace, wait: 2m, do: { type: replaceDiskResource, resource: "Disk S:", by: New Disk S } }
  - { for: destroyed, name: replace, wait: 1m, do: { type: deleteResource, resource: "Disk S:" } }
  - { for: destroyed, name: online, wait: 30s, do: { type: onlineGroup, group: EVS1 } }

  # The new volume is empty (H-33). Restore both stores, and the logs on drive L roll them forward (D-40).
  - for: destroyed
    name: restore
    wait: 4m
    do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true }
  - for: destroyed
    name: restore
    wait: 30s
    do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), canBeOverwritten: true }
  - for: destroyed
    name: restore
    wait: 3m
    do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true }
  - for: destroyed
    name: restore
    untilObjective: mail
    do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true }

  # The data is intact. Write back the signature that event 1034 reports (H-31).
  - { for: signature, name: signature, wait: 10m, do: { type: writeDiskSignature, node: NODE1, disk: 2, signature: 434B9D3F } }
  - { for: signature, name: online, wait: 1m, do: { type: onlineGroup, group: EVS1 } }

  # While chkdsk checks a dirty volume, the correct response is to wait (H-3, H-10).

  # Prepare for the failover test, and then run it.
  - { for: usb-disk, name: prepare, untilObjective: mail, do: { type: setLocalDriveLetter, node: NODE2, drive: 0, letter: U } }
  - { for: node2-path, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { for: node1-path, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: node1-feed, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { for: node2-feed, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { for: heartbeat, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: array-feed, name: prepare, untilObjective: mail, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { name: test, wait: 3m, untilObjective: mail, do: { type: moveGroup, group: EVS1, to: NODE2 } }
