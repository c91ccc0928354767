# yaml-language-server: $schema=../../public/scenario.schema.json
# Disk maintenance mode (cluster res /maint), which suspends a disk's health checks, and the tools that need it.
certification: [70-284.storage]
cases:
  - id: C-4-a-disk-in-maintenance-mode-is-not-asked
    cites: [C-4, R-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - always: { for: 10m, expect: { resource: D1, state: Online, owner: A } }
      - run: "cluster res D1 /maint:off"
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-a-check-that-was-due-does-not-come-in-maintenance-mode
    cites: [C-4, R-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - run: "cluster res D1 /maint:on"
      - always: { for: 5m, expect: { resource: D1, state: Online } }

  - id: C-4-maintenance-mode-ends-when-the-group-moves
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-maintenance-mode-ends-with-the-node
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-a-lost-path-is-noticed-in-maintenance-mode-too
    cites: [C-4, F-14]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: hba, node: A }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }

  - id: C-4-maintenance-mode-is-for-a-disk-that-is-online
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: D1, type: Physical Disk }] }]
    steps:
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - refused: { step: { run: "cluster res R1 /maint:on" }, code: 1 }
      - offline: { resource: D1 }
      - within: { time: 1m, expect: { resource: D1, state: Offline } }
      - refused: { step: { run: "cluster res D1 /maint:on" }, code: resource.noMaintenance }

  - id: H-11-maintenance-mode-keeps-a-locked-disk-online
    cites: [H-11, H-5]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - run: "cluster res D1 /maint:on"
      - run: "chkdsk E: /f"
      - refused: { step: { run: "chkdsk E: /f" }, code: 3 }
      - refused: { step: { run: "cluster /quorum:D1" }, code: job.running }
      - always: { for: 3m, expect: { resource: D1, state: Online, owner: A } }
      - run: "cluster res D1 /maint:off"
      - always: { for: 5m, expect: { resource: D1, state: Online, owner: A } }

  - id: H-11-a-locked-disk-fails-over-without-maintenance-mode
    cites: [H-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - run: "chkdsk E: /f"
      - within: { time: 65s, expect: { event: 1069, on: A, about: D1 } }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - always: { for: 5m, expect: { resource: D1, state: Online, owner: B } }

  - id: H-11-ending-maintenance-mode-too-early-fails-the-disk
    cites: [H-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - run: "cluster res D1 /maint:on"
      - run: "chkdsk E: /r"
      - wait: 1m
      - run: "cluster res D1 /maint:off"
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: H-11-a-read-only-check-needs-no-maintenance-mode
    cites: [H-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - run: "chkdsk E:"
      - always: { for: 5m, expect: { resource: D1, state: Online, owner: A } }

  - id: H-11-the-quorum-is-moved-before-its-disk-is-checked
    cites: [H-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - refused: { step: { run: "chkdsk Q: /x" }, code: volume.holdsQuorum }
      - run: "cluster /quorum:D1"
      - run: 'cluster res "Disk Q:" /maint:on'
      - run: "chkdsk Q: /f"
      - always: { for: 5m, expect: { group: Cluster Group, state: Online, owner: A } }

  - id: H-11-a-cluster-disk-is-formatted-only-in-maintenance-mode
    cites: [H-11, L-32]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - refused: { step: { disks: { do: format, node: A, disk: 2, letter: E } }, code: disk.heldByCluster }
      - run: "cluster res D1 /maint:on"
      - refused: { step: { disks: { do: format, node: B, disk: 2, letter: E } }, code: disk.heldByCluster }
      - refused:
          step: { disks: { do: format, node: A, disk: 2, letter: E, fileSystem: FAT32 } }
          code: volume.notNtfs
      - disks: { do: format, node: A, disk: 2, letter: F }
      - always: { for: 5m, expect: { resource: D1, state: Online, owner: A } }
      - expect: { volume: { disk: 2 }, fileSystem: NTFS, at: "F:" }

  - id: K-12-mounted-stores-prevent-the-lock-unless-it-is-forced
    cites: [K-12, H-11]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - run: 'cluster res "Disk (EVS1)" /maint:on'
      - refused: { step: { run: "chkdsk E: /f" }, code: volume.inUse }
      - run: "chkdsk E: /x"
      - expect: { store: { evs: EVS1 }, mounted: false }
      - refused: { step: { systemManager: { do: mountStore, server: EVS1 } }, code: store.pathLost }
      - wait: 3m
      - systemManager: { do: mountStore, server: EVS1 }
      - expect: { store: { evs: EVS1 }, mounted: true }
