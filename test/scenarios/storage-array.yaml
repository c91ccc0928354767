# yaml-language-server: $schema=../../public/scenario.schema.json
# LUN expansion, the write cache, RAID sets and storage paths.
certification: [70-284.storage]
cases:
  - id: H-21-a-volume-is-extended-with-only-its-disk-online
    cites: [H-20, H-21, H-23]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, storeSize: 20GB, free: 5GB }]
    steps:
      - shutdown: B
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - online: { resource: Disk (EVS1) }
      - within: { time: 1m, expect: { resource: Disk (EVS1), state: Online } }
      - refused: { step: { disks: { do: extend, node: A, disk: 2 } } }
      - array: { do: grow, disk: Disk (EVS1), by: 50GB }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atMost: 6GB }, size: { atMost: 30GB } }
      - disks: { do: extend, node: A, disk: 2 }
      - within:
          { time: 2m, expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 54GB, atMost: 56GB } } }
      - expect: { volume: { disk: 2 }, size: { atLeast: 75GB, atMost: 80GB } }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - powerOn: B
      - within: { time: 10m, expect: { node: B, state: Up } }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 1034, count: 0 }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 53GB }, heldBy: [B] }

  - id: H-22-only-the-owner-extends-a-volume-online
    cites: [H-22, H-24, H-20]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, free: 5GB }]
    steps:
      - array: { do: grow, disk: 2, by: 10GB }
      - array: { do: grow, disk: 2, by: 500MB }
      - refused: { step: { disks: { do: extend, node: B, disk: 2 } } }
      - disks: { do: extend, node: A, disk: 2 }
      - always: { for: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { volume: { disk: 2 }, free: { atLeast: 15GB, atMost: 16GB } }
      - refused: { step: { disks: { do: extend, node: A, disk: 2 } } }

  - id: H-20-extending-a-full-log-drive-lets-the-stores-mount
    cites: [H-20]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, logDrive: 10GB }]
    steps:
      - fault: { kind: logDriveFull, evs: EVS1 }
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: false } }
      - array: { do: grow, disk: Logs (EVS1), by: 20GB }
      - refused: { step: { systemManager: { do: mountStore, server: EVS1 } } }
      - disks: { do: extend, node: A, disk: 3 }
      - systemManager: { do: mountStore, server: EVS1 }
      - within: { time: 15m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: H-40-a-failed-cache-battery-slows-mail-on-every-node
    cites: [H-40, F2-52]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: cacheBattery, in: 10m }
      - never: { for: 10m, expect: { complaint: slow } }
      - within: { time: 10m, expect: { complaint: slow, about: EVS1 } }
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { event: 1069, count: 0 }
      - move: { group: EVS1, to: B }
      - within: { time: 30m, expect: { group: EVS1, state: Online, owner: B } }
      - within: { time: 10m, expect: { complaint: slow, about: EVS1 } }
      - heal: { kind: cacheBattery }
      - within: { time: 1m, expect: { complaint: slow, is: false } }

  - id: H-40-an-old-battery-failure-is-already-reported
    cites: [H-40]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      storage: scsi
      longAgo: [{ fault: { kind: cacheBattery } }]
    steps:
      - expect: { complaint: slow, about: EVS1 }
      - expect: { complaint: noMailbox, is: false }

  - id: H-42-a-failed-raid-set-destroys-the-lun
    cites: [H-42, F-16]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: raidFailure, resource: Disk (EVS1) }
      - wait: 30m
      - expect: { resource: Disk (EVS1), state: Failed }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - heal: { kind: raidFailure, resource: Disk (EVS1) }
      - expect: { volume: { disk: 2 }, fileSystem: none }
      - online: { group: EVS1 }
      - never: { for: 15m, expect: { resource: Disk (EVS1), state: Online } }
      - expect: { store: { evs: EVS1 }, mail: none }

  - id: F2-53-a-node-loses-its-last-storage-path
    cites: [F2-53, H-45, H-48]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: { kind: path, node: A } }]
    steps:
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { risk: path }
      - fault: { kind: hba, node: A }
      - within: { time: 2m, expect: { event: 1038, on: A } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      - heal: { kind: hba, node: A }
      - within: { time: 30m, expect: { node: A, state: Up } }
      - move: { group: EVS1, to: A }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }

  - id: H-49-a-brief-loss-of-all-paths-stops-the-cluster
    cites: [H-49, F2-54, H-46]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: hba, node: A }
      - fault: { kind: hba, node: B }
      - within: { time: 30s, expect: { event: 1038, on: A } }
      - at: 30s
      - expect: { node: A, service: Stopped }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - heal: { kind: hba, node: A }
      - heal: { kind: hba, node: B }
      - within: { time: 20m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: H-21-extend-adds-only-the-specified-size
    cites: [H-21]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB, free: 5GB }] }
    steps:
      - array: { do: grow, disk: Disk (EVS1), by: 15GB }
      - run: { line: 'echo select volume E> C:\grow.txt & echo extend size=10240 >> C:\grow.txt', on: A }
      - &extendBy10 { run: { line: 'diskpart /s C:\grow.txt', on: A } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 14GB, atMost: 16GB } }
      - refused: { step: *extendBy10 }
      - disks: { do: extend, node: A, disk: 2 }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 19GB, atMost: 21GB } }
