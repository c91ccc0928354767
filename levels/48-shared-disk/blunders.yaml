# Common mistakes and their expected results.
blunders:
  # Formats a disk whose data is intact, and then has to restore the databases (F2-50).
  - id: formats-disk
    for: signature
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
      - after: online
        steps:
          - { wait: 4m, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }
          - { wait: 30s, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), canBeOverwritten: true } }
          - { wait: 3m, do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true } }
          - { untilObjective: mail, do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true } }
    expect: { outcome: won, medal: bronze }

  # Re-creates a healthy LUN, which also erases the databases.
  - id: re-creates-lun
    for: signature
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: replaceArrayDisk, disk: 2 } }
          - { wait: 2m, do: { type: initialiseDisk, node: NODE1, disk: 2 } }
          - { wait: 1m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Exchange, letter: S } }
      - after: online
        steps:
          - { wait: 4m, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }
          - { wait: 30s, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), canBeOverwritten: true } }
          - { wait: 3m, do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true } }
          - { untilObjective: mail, do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true } }
    expect: { outcome: won, medal: bronze }

  # Deletes the old disk resource first, which also deletes the Exchange resources (F2-51, R-27).
  - id: deletes-disk-resource
    for: destroyed
    tempting: true
    leaveOut: [replace, restore, prepare, test]
    insert:
      - after: lun
        steps:
          - { wait: 1m, do: { type: deleteResource, resource: "Disk S:" } }
    expect: { outcome: lost, unmet: [access, mail, redundancy, test] }

  # Expects the utility to recover the data, and mounts an empty database (H-33).
  - id: mounts-empty-database
    for: destroyed
    tempting: true
    leaveOut: [restore, prepare, test]
    insert:
      - after: online
        steps:
          - { wait: 4m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: lost, unmet: [mail, redundancy, test] }

  # The volume stays dirty, so the check starts again from the beginning (H-10).
  - id: ends-chkdsk
    for: dirty
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: stopVolumeCheck, node: NODE1 } }
    expect: { outcome: won, medal: silver }

  # The other node has to run the whole check again (H-10), and the failover does not count as the test.
  - id: resets-node
    for: dirty
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 30s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: lost, unmet: [test] }

  # Runs the failover test while the USB disk still has the drive letter (F2-49).
  - id: tests-without-checking
    for: usb-disk
    tempting: true
    leaveOut: [prepare]
    insert:
      - after: test
        steps:
          - { wait: 10m, do: { type: setLocalDriveLetter, node: NODE2, drive: 0, letter: U } }
          - { wait: 30s, do: { type: onlineGroup, group: EVS1 } }
          - { wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won }

  - id: overlooks-cable
    for: node2-path
    leaveOut: [prepare]
    expect: { outcome: lost, unmet: [redundancy] }
