# yaml-language-server: $schema=../../public/scenario.schema.json
# Shared disks before and after they are added to a cluster.
certification: [70-223.prepare-hardware]
cases:
  - id: L-14-a-volume-in-a-folder-needs-no-letter
    cites: [L-14, Z-10]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      # C: and D: are local drives on every server, Q: is the quorum disk, and E: is the first data disk.
      - refused: { step: { disks: { do: format, node: A, disk: 3, letter: C } }, code: letter.taken }
      - refused: { step: { disks: { do: format, node: A, disk: 3, letter: Q } }, code: letter.taken }
      - refused: { step: { disks: { do: format, node: A, disk: 3, letter: E } }, code: letter.taken }
      - refused: { step: { disks: { do: format, node: A, disk: 3, letter: A } }, code: letter.invalid }
      - disks: { do: format, node: A, disk: 3, folder: 'E:\Logs' }
      - within: { time: 2m, expect: { volume: { disk: 3 }, fileSystem: NTFS, at: 'E:\Logs' } }
      - create: { resource: { name: D2, type: Physical Disk, disk: 'E:\Logs', dependsOn: [D1] }, group: G1 }
      - online: { resource: D2 }
      - within: { time: 1m, expect: { resource: D2, state: Online } }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - expect: { volume: { disk: 3 }, at: 'E:\Logs', heldBy: [B] }

  - id: L-15-a-mounted-disk-is-in-the-group-of-its-host-and-depends-on-it
    cites: [L-15]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }
        - { name: G2, owner: A }
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - disks: { do: format, node: A, disk: 3, folder: 'E:\Logs' }
      - wait: 2m
      # A mount point in a separate group is invalid, and an event is logged.
      - create: { resource: { name: D2, type: Physical Disk, disk: 'E:\Logs' }, group: G2 }
      - online: { resource: D2 }
      - within: { time: 1m, expect: { event: 1183, on: A, source: ClusSvc } }
      - offline: { resource: D2 }
      - within: { time: 1m, expect: { resource: D2, state: Offline } }
      - delete: { resource: D2 }
      # In the host disk's group but without a dependency, it comes online while the host disk is offline.
      - create: { resource: { name: D3, type: Physical Disk, disk: 'E:\Logs' }, group: G1 }
      - offline: { resource: D1 }
      - wait: 1m
      - online: { resource: D3 }
      - within: { time: 1m, expect: { event: 1183, on: A, count: 2 } }
      - offline: { resource: D3 }
      - wait: 1m
      # With the dependency, the host disk comes online first on any node.
      - addDependency: { from: D3, on: D1 }
      - online: { resource: D3 }
      - within: { time: 1m, expect: { resource: D3, state: Online } }
      - expect: { started: [D1, D3] }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - expect: { event: 1183, count: 2 }

  - id: L-31-a-dynamic-disk-is-none-of-a-cluster
    cites: [L-31]
    given: { nodes: [A], groups: [{ name: G1 }], spareDisks: [dynamic] }
    steps:
      - disks: { do: format, node: A, disk: 2, letter: S }
      - within: { time: 2m, expect: { volume: { disk: 2 }, at: "S:" } }
      - refused:
          step: { create: { resource: { name: D, type: Physical Disk, disk: S }, group: G1 } }
          code: disk.dynamic
      - refused: { step: { disks: { do: convert, node: A, disk: 2, to: basic } }, code: disk.stillHasVolume }
      - disks: { do: delete, node: A, disk: 2 }
      - disks: { do: convert, node: A, disk: 2, to: basic }
      - disks: { do: format, node: A, disk: 2, letter: S }
      - wait: 2m
      - create: { resource: { name: D, type: Physical Disk, disk: S }, group: G1 }
      - online: { resource: D }
      - within: { time: 1m, expect: { resource: D, state: Online } }

  - id: L-32-a-volume-of-fat32-becomes-one-of-ntfs
    cites: [L-32]
    given: { nodes: [A], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 2 }
      - disks: { do: format, node: A, disk: 2, letter: S, fileSystem: FAT32 }
      - within: { time: 2m, expect: { volume: { disk: 2 }, fileSystem: FAT32 } }
      - disks: { do: toNtfs, node: A, disk: 2 }
      - expect: { volume: { disk: 2 }, fileSystem: NTFS, at: "S:" }

  - id: L-33-a-disk-with-a-guid-partition-table-is-none-of-a-cluster
    cites: [L-33]
    given: { nodes: [A], groups: [{ name: G1 }], spareDisks: [gpt] }
    steps:
      - disks: { do: format, node: A, disk: 2, letter: S }
      - wait: 2m
      - refused:
          step: { create: { resource: { name: D, type: Physical Disk, disk: S }, group: G1 } }
          code: disk.gpt
      - refused: { step: { disks: { do: convert, node: A, disk: 2, to: mbr } }, code: disk.stillHasVolume }
      - disks: { do: delete, node: A, disk: 2 }
      - disks: { do: convert, node: A, disk: 2, to: mbr }
      - disks: { do: format, node: A, disk: 2, letter: S }
      - wait: 2m
      - create: { resource: { name: D, type: Physical Disk, disk: S }, group: G1 }
      - online: { resource: D }
      - within: { time: 1m, expect: { resource: D, state: Online } }

  - id: L-40-the-disk-is-the-unit-and-goes-as-a-whole
    cites: [L-40, L-41, L-44]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - expect: { volume: { disk: 2 }, at: "E:", heldBy: [A] }
      # A second resource for the same disk would allow part of the disk to move to another node.
      - create: { group: G2 }
      - refused:
          step: { create: { resource: { name: D2, type: Physical Disk, disk: E }, group: G2 } }
          code: disk.alreadyResource
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      # The volume keeps its drive letter on the other node.
      - expect: { volume: { disk: 2 }, at: "E:", heldBy: [B] }

  - id: L-41-only-the-owner-has-a-disk-of-the-cluster
    cites: [L-41, L-55]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - expect: { disk: D1, seenBy: [A, B] }
      - expect: { volume: { disk: 2 }, heldBy: [A] }
      - refused: { step: { disks: { do: letter, node: B, disk: 2, letter: S } }, code: disk.heldByCluster }
      - refused: { step: { disks: { do: format, node: A, disk: 2, letter: E } }, code: disk.heldByCluster }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { volume: { disk: 2 }, heldBy: [] } }

  - id: L-46-a-node-is-a-member-of-the-domain
    cites: [L-46]
    given: { nodes: [A], computers: [{ name: C, domain: false }, D] }
    steps:
      - expect: { analysis: { node: C }, finds: domain.differs }
      - refused: { step: { add: C } }
      - expect: { analysis: { node: D }, lacks: domain.differs }
      - add: D
      - within: { time: 20m, expect: { node: D, state: Up } }

  - id: L-56-two-servers-that-write-before-there-is-a-cluster-destroy-the-volume
    cites: [L-56, L-41]
    given: { nodes: [], computers: [A, B], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 1 }
      - disks: { do: format, node: A, disk: 1, letter: Q }
      - within: { time: 2m, expect: { volume: { disk: 1 }, fileSystem: NTFS, heldBy: [A] } }
      - disks: { do: letter, node: B, disk: 1, letter: Q }
      - expect: { volume: { disk: 1 }, fileSystem: RAW }
      - expect: { event: 55, source: Ntfs, on: A, log: System }
      - expect: { event: 55, source: Ntfs, on: B }

  - id: L-56-one-server-at-a-time-does-no-harm
    cites: [L-56]
    given: { nodes: [], computers: [A, B], spareDisks: [new] }
    steps:
      - shutdown: B
      - wait: 5m
      - disks: { do: initialise, node: A, disk: 1 }
      - disks: { do: format, node: A, disk: 1, letter: Q }
      - within: { time: 2m, expect: { volume: { disk: 1 }, fileSystem: NTFS } }
      - shutdown: A
      - wait: 5m
      - powerOn: B
      - within: { time: 10m, expect: { node: B, screen: running } }
      - disks: { do: letter, node: B, disk: 1, letter: Q }
      - expect: { volume: { disk: 1 }, fileSystem: NTFS, heldBy: [B] }
      - never: { for: 10m, expect: { event: 55, since: start } }

  - id: L-57-windows-mounts-no-disk-that-is-not-on-the-boot-bus-by-itself
    cites: [L-57]
    given: { nodes: [], computers: [A, B], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 1 }
      - disks: { do: format, node: A, disk: 1, letter: Q }
      - within: { time: 2m, expect: { volume: { disk: 1 }, heldBy: [A] } }
      # The other server detects the volume but does not mount it, even after a restart.
      - reboot: B
      - wait: 15m
      - expect: { node: B, screen: running }
      - expect: { volume: { disk: 1 }, fileSystem: NTFS, heldBy: [A] }
      - shutdown: A
      - within: { time: 10m, expect: { volume: { disk: 1 }, heldBy: [] } }
      - disks: { do: letter, node: B, disk: 1, letter: Q }
      - expect: { volume: { disk: 1 }, heldBy: [B] }
