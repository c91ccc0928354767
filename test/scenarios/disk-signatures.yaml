# yaml-language-server: $schema=../../public/scenario.schema.json
# Changed disk signatures, replaced LUNs and drive letter conflicts.
certification: [70-284.storage]
cases:
  - id: H-30-a-changed-signature-fails-the-disk-on-every-node
    cites: [H-28, H-30, H-31, F2-50]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: signature, resource: Disk (EVS1) }
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { event: 1034, source: ClusDisk, on: B } }
      - within: { time: 10m, expect: { event: 1034, on: A } }
      - wait: 30m
      - expect: { resource: Disk (EVS1), state: Failed }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - disks: { do: writeSignature, node: A, disk: 2 }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { store: { evs: EVS1 }, mounted: true, mail: all }

  - id: H-30-an-old-signature-change-surfaces-at-failover
    cites: [H-30, H-39]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: { kind: signature, resource: Disk (EVS1) } }]
    steps:
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { event: 1034, on: B } }
      - never: { for: 30m, expect: { resource: Disk (EVS1), state: Online } }
      - heal: { kind: signature, resource: Disk (EVS1) }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: F2-50-formatting-the-quorum-disk-erases-the-quorum-log
    cites: [F2-50, H-31]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: signature, resource: "Disk Q:" }
      - fault: { kind: power, node: A }
      - wait: 20m
      - disks: { do: format, node: B, disk: 1, letter: Q }
      - wait: 5m
      - disks: { do: writeSignature, node: B, disk: 1 }
      - startService: B
      - never: { for: 15m, expect: { group: G1, state: Online, owner: B } }
      - expect: { node: B, state: Down }

  - id: F2-50-the-reservation-protects-an-online-disk
    cites: [F2-50, H-24]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
      computers: [X]
    steps:
      - refused: { step: { disks: { do: initialise, node: B, disk: 2 } } }
      - refused: { step: { disks: { do: initialise, node: X, disk: 2 } } }
      - refused: { step: { disks: { do: writeSignature, node: B, disk: 2 } } }
      - always: { for: 5m, expect: { group: G1, state: Online, owner: A } }

  - id: H-32-a-replaced-lun-needs-a-new-resource-and-a-restore
    cites: [H-29, H-32, H-33, F2-51]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ backUp: { evs: EVS1 } }]
    steps:
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - array: { do: replace, disk: Disk (EVS1) }
      - online: { resource: Disk (EVS1) }
      - within: { time: 2m, expect: { event: 1034 } }
      - wait: 10m
      - offline: { group: EVS1 }
      - wait: 2m
      - disks: { do: initialise, node: A, disk: 2 }
      - disks: { do: format, node: A, disk: 2, letter: E }
      - within: { time: 5m, expect: { volume: { disk: 2 }, fileSystem: NTFS } }
      - create: { resource: { name: New Disk, type: Physical Disk, disk: "E:" }, group: EVS1 }
      - recoverDisk: { resource: Disk (EVS1), by: New Disk }
      - online: { resource: IS (EVS1) }
      - within: { time: 10m, expect: { resource: IS (EVS1), state: Online } }
      - expect: { resource: New Disk, state: Online }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2h
      - systemManager: { do: mountStore, server: EVS1 }
      - within: { time: 15m, expect: { store: { evs: EVS1 }, mounted: true } }
      - expect: { exists: { resource: Disk (EVS1) } }

  - id: H-32-the-recovery-utility-transfers-dependencies
    cites: [H-32]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - disks: { do: format, node: A, disk: 3, letter: S }
      - within: { time: 5m, expect: { volume: { disk: 3 }, fileSystem: NTFS } }
      - create: { resource: { name: D2, type: Physical Disk, disk: "S:" }, group: G1 }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { recoverDisk: { resource: D1, by: D1 } } }
      - refused: { step: { recoverDisk: { resource: D1, by: R1 } } }
      - recoverDisk: { resource: D1, by: D2 }
      - online: { resource: R1 }
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - expect: { resource: D2, state: Online }
      - expect: { resource: D1, state: Offline }
      - delete: { resource: D1 }
      - always: { for: 1m, expect: { resource: R1, state: Online } }

  - id: H-28-a-new-lun-with-the-old-signature-is-accepted
    cites: [H-28, H-31]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - array: { do: replace, disk: 2 }
      - within: { time: 5m, expect: { event: 1034 } }
      - wait: 15m
      - expect: { resource: D1, state: Failed }
      - disks: { do: initialise, node: A, disk: 2 }
      - disks: { do: format, node: A, disk: 2, letter: E }
      - within: { time: 5m, expect: { volume: { disk: 2 }, fileSystem: NTFS } }
      - online: { group: G1 }
      - never: { for: 15m, expect: { resource: D1, state: Online } }
      - disks: { do: writeSignature, node: A, disk: 2 }
      - online: { group: G1 }
      - within: { time: 2m, expect: { group: G1, state: Online } }

  - id: F2-51-deleting-the-old-disk-deletes-its-dependents
    cites: [F2-51, R-27]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - array: { do: replace, disk: D1 }
      - delete: { resource: D1 }
      - expect: { exists: { resource: R1 }, is: false }

  - id: H-36-a-letter-conflict-sends-the-group-back
    cites: [H-36, F2-49]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: { kind: letterTaken, node: B, resource: Disk (EVS1) } }]
    steps:
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { resource: Disk (EVS1), state: Online, owner: B } }
      - within: { time: 5m, expect: { event: 9519, on: B, log: Application } }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - within: { time: 2m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - heal: { kind: letterTaken, node: B, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      - always: { for: 15m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: H-36-the-disk-comes-online-without-its-letter
    cites: [H-36]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: letterTaken, node: B, resource: D1, in: 1m }
      - wait: 2m
      - expect: { volume: { resource: D1 }, at: "E:", heldBy: [A] }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - refused: { step: { run: { line: 'dir E:\', on: B } } }
      - expect: { volume: { resource: D1 }, at: "", heldBy: [B] }
      - move: { group: G1, to: A }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: A } }
      - expect: { volume: { resource: D1 }, at: "E:" }

  - id: H-36-a-conflict-on-the-log-drive-also-stops-the-stores
    cites: [H-36]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, logDrive: 10GB }]
    steps:
      - fault: { kind: letterTaken, node: B, resource: Logs (EVS1) }
      - fault: { kind: power, node: A }
      - wait: 1m
      - always: { for: 30m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - heal: { kind: letterTaken, node: B, resource: Logs (EVS1) }
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
