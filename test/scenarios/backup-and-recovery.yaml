# yaml-language-server: $schema=../../public/scenario.schema.json
# Node backups, Automated System Recovery and recovery without a backup (A-1 to A-7, A-10, A-15).
certification: [70-293.plan-backups]
cases:
  - id: A-1-a-set-is-a-medium-and-a-floppy
    cites: [A-1]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - expect:
          { backup: { node: A, number: 1 }, holds: [systemState, services, systemFiles], without: [floppy] }
      - floppy: A
      - expect: { backup: { node: A, number: 1 }, holds: [floppy] }
      - refused: { step: { floppy: A }, code: backup.floppyWritten }

  - id: A-1-a-cancelled-backup-leaves-nothing
    cites: [A-1]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 10m
      - cancelBackup: A
      - wait: 30m
      - refused: { step: { floppy: A }, code: backup.noSet }

  - id: A-2-no-recovery-without-the-floppy
    cites: [A-2]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - fault: { kind: systemDisk, node: A }
      - replaceDisk: A
      - refused: { step: { restore: A }, code: restore.noFloppy }

  - id: A-2-a-lost-floppy-is-re-created-from-the-backup
    cites: [A-2]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - fault: { kind: systemDisk, node: A }
      - within: { time: 1m, expect: { node: A, state: Down } }
      - replaceDisk: A
      - refused: { step: { floppy: { node: A, computer: A, backup: 1 } }, code: node.notRunning }
      - refused: { step: { floppy: { node: B, computer: A, backup: 2 } }, code: backup.unknown }
      - floppy: { node: B, computer: A, backup: 1 }
      - refused: { step: { floppy: { node: B, computer: A, backup: 1 } }, code: backup.floppyWritten }
      - restore: A
      - within: { time: 55m, expect: { node: A, state: Up } }

  - id: A-2-re-creating-a-floppy-requires-a-readable-asr-backup
    cites: [A-2]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: 'C:\Backup.bkf' }
      - wait: 26m
      - backUp: { node: A, kind: systemState, media: Tape }
      - wait: 26m
      - refused: { step: { floppy: { node: B, computer: A, backup: 1 } }, code: restore.mediaUnreachable }
      - refused: { step: { floppy: { node: B, computer: A, backup: 2 } }, code: backup.unknown }
      - floppy: { node: A, computer: A, backup: 1 }

  - id: A-2-floppy-and-medium-must-match
    cites: [A-2]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - fault: { kind: systemDisk, node: A }
      - replaceDisk: A
      - refused: { step: { restore: { node: A, floppy: 1, media: 2 } }, code: restore.doesNotMatch }
      - refused: { step: { restore: { node: A, floppy: 2, media: 2 } }, code: restore.noFloppy }
      - restore: { node: A, floppy: 1, media: 1 }

  - id: A-2-a-file-on-the-dead-disk-is-gone
    cites: [A-2]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: 'C:\Backup.bkf' }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - replaceDisk: A
      - refused: { step: { restore: A }, code: restore.mediaUnreachable }

  - id: A-3-backup-and-restore-are-the-two-parts
    cites: [A-3]
    given: { nodes: [A, B] }
    steps:
      - refused: { step: { restore: A }, code: restore.systemWorks }
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - wait: 1m
      - expect: { node: A, screen: hung }
      - refused: { step: { restore: A }, code: restore.diskDead }
      - replaceDisk: A
      - expect: { node: A, screen: noSystem }
      - restore: A
      - expect: { node: A, screen: setup }
      - within: { time: 50m, expect: { node: A, screen: running } }

  - id: A-6-exchange-comes-back-with-its-node-the-databases-stay-where-they-are
    cites: [A-6]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      - replaceDisk: A
      - restore: A
      - always: { for: 55m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { node: A, state: Up, exchange: true }
      - move: { group: EVS1, to: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } }

  - id: A-7-the-restored-node-joins-by-itself
    cites: [A-7]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - within: { time: 1m, expect: { node: A, state: Down } }
      # When the restored node joins, it receives the changes that were made while it was down.
      - create: { group: G2 }
      - replaceDisk: A
      - restore: A
      - within: { time: 50m, expect: { node: A, state: Up } }
      - expect: { node: A, nodeId: 1, service: Running }
      - expect: { exists: { group: G2 } }
      - move: { group: G2, to: A }

  - id: A-7-groups-fail-back-to-a-restored-node-unless-that-is-prevented
    cites: [A-7]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, preferredOwners: [A], failback: immediate, resources: [{ name: R1 }] }
        - { name: G2, owner: A, preferredOwners: [A], failback: immediate, resources: [{ name: R2 }] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - within: { time: 2m, expect: { group: G1, owner: B, state: Online } }
      - set: { group: G1, failback: prevent }
      - replaceDisk: A
      - restore: A
      - within: { time: 50m, expect: { node: A, state: Up } }
      - wait: 2m
      - expect: { group: G1, owner: B }
      - expect: { group: G2, owner: A }
      - set: { group: G1, failback: immediate }

  - id: A-10-system-state-holds-the-cluster-while-its-service-runs
    cites: [A-10]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: systemState, media: Tape }
      - backUp: { node: B, kind: systemState, media: Tape }
      - wait: 7m
      - expect:
          {
            backup: { node: A, number: 1 },
            holds: [systemState, clusterDatabase, quorumLog],
            without: [systemFiles],
          }
      - expect:
          { backup: { node: B, number: 1 }, holds: [systemState, clusterDatabase], without: [quorumLog] }
      - stopService: B
      - wait: 1m
      - backUp: { node: B, kind: systemState, media: Tape }
      - wait: 7m
      - expect: { backup: { node: B, number: 2 }, holds: [systemState], without: [clusterDatabase] }

  - id: A-10-system-state-gives-a-new-windows-its-place-in-the-cluster
    cites: [A-10]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: systemState, media: Tape }
      - wait: 7m
      - fault: { kind: systemDisk, node: A }
      - replaceDisk: A
      - reinstall: A
      - within: { time: 45m, expect: { node: A, screen: running } }
      - expect: { node: A, state: Down, domain: false }
      - refused: { step: { startService: A }, code: node.lacksConfiguration }
      - restoreState: { node: A, backup: 1 }
      - wait: 9m
      - expect: { node: A, domain: true }
      - reboot: A
      - within: { time: 5m, expect: { node: A, state: Up } }

  - id: A-15-without-a-set-the-node-is-evicted-and-built-anew
    cites: [A-15]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: B, users: 100 }] }
    steps:
      - fault: { kind: systemDisk, node: A }
      - within: { time: 1m, expect: { node: A, state: Down } }
      - replaceDisk: A
      - reinstall: A
      - within: { time: 45m, expect: { node: A, screen: running } }
      - expect: { node: A, exchange: false, domain: false, service: Stopped }
      - evict: A
      - refused: { step: { add: A }, code: directory.unreachable }

  - id: A-15-an-evicted-node-that-is-restored-stays-outside
    cites: [A-15]
    given: { nodes: [A, B] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - fault: { kind: systemDisk, node: A }
      - within: { time: 1m, expect: { node: A, state: Down } }
      - evict: A
      - replaceDisk: A
      - restore: A
      - wait: 55m
      - expect: { node: A, state: Evicted, service: Stopped }

  - id: A-13-all-nodes-lost-the-first-forms-the-others-join
    cites: [A-13]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - backUp: { node: A, kind: asr, media: Tape }
      - backUp: { node: B, kind: asr, media: Tape }
      - wait: 26m
      - floppy: A
      - floppy: B
      - fault: { kind: systemDisk, node: A }
      - fault: { kind: systemDisk, node: B }
      - replaceDisk: A
      - restore: A
      - within: { time: 50m, expect: { node: A, state: Up } }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: A } }
      - expect: { node: B, state: Down }
      - replaceDisk: B
      - restore: B
      - within: { time: 50m, expect: { node: B, state: Up } }
