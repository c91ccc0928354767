# yaml-language-server: $schema=../../public/scenario.schema.json
# Deleting an object and getting it back. restoring.slow.test.ts compares these with the list of commands.
cases:
  - id: O-122-a-role-starts-again-with-its-restored-computer-object
    cites: [O-122, O-9]
    given:
      { nodes: [A, B], quorum: { kind: dynamic, witness: share }, fileServers: [{ name: FS1, owner: A }] }
    steps:
      - run: dsrm "CN=FS1,CN=Computers,DC=corp,DC=example" -noprompt
      - move: { group: FS1, to: B }
      - wait: 5m
      - expect: { event: 1207 }
      - run: { line: '@(Get-ADObject -Filter ''Name -like "FS1*"'').Count', prints: "0" }
      - run: Get-ADObject -Filter 'Name -like "FS1*"' -IncludeDeletedObjects | Restore-ADObject
      - online: { group: FS1 }
      - within: { time: 5m, expect: { group: FS1, state: Online } }

  - id: C-4-cluster-objects-are-deleted-and-created-again
    cites: [C-2, C-3, C-4]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Mode /d fast /f', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: 'cluster resource R1 /removecheck:Software\Vendor\App'
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: cluster group G1 /offline && cluster resource R1 /delete && cluster group G1 /delete
      - create: { group: G1 }
      - run: cluster resource R1 /create /group:G1 /type:"Generic Application"
      - expect: { resource: R1, state: Offline }
      - stopService: B
      - wait: 2m
      - evict: B
      - wait: 5m
      - add: B
      - within: { time: 30m, expect: { node: B, state: Up } }

  - id: F-25-windows-objects-are-deleted-and-created-again
    cites: [F-25, I-21, L-47]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - createAccount: helper
      - run: dsrm "CN=helper,CN=Users,DC=corp,DC=example" -noprompt
      - run: adrestore -r helper
      - run: dsquery user -disabled | find "helper"
      - removeFromGroup: { account: svc-cluster, group: Administrators, node: B }
      - addToGroup: { account: svc-cluster, group: Administrators, node: B }
      - run: dnscmd DC /recorddelete corp.example EVS1 A /f
      - run: dnscmd DC /recordadd corp.example EVS1 A 10.1.0.99
      - run: nslookup EVS1 | find "10.1.0.99"
      - reboot: B
      - wait: 15m
      - expect: { node: B, state: Up }

  - id: D-42-a-deleted-database-is-restored-from-its-backup
    cites: [D-42]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 2h
      - systemManager: { do: dismountStore, server: EVS1 }
      - wait: 2m
      - files: { evs: EVS1, do: delete, which: database }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1, store: Mailbox Store (EVS1), lastRestoreSet: true }
      - wait: 2h
      - systemManager: { do: mountStore, server: EVS1 }
      - within: { time: 10m, expect: { store: { evs: EVS1 }, mounted: true } }

  - id: N-28-a-cleaned-up-node-is-added-again
    cites: [N-28, N-31]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - stopService: B
      - stopService: A
      - wait: 2m
      - run: { line: cluster node B /forcecleanup, on: B }
      - startService: A
      - within: { time: 10m, expect: { node: A, state: Up } }
      - always: { for: 5m, expect: { node: B, state: Down } }
      - evict: B
      - add: B
      - within: { time: 30m, expect: { node: B, state: Up } }
      - move: { group: G1, to: B }
      - within: { time: 5m, expect: { group: G1, owner: B, state: Online } }

  - id: C-5-a-resource-type-and-a-registry-value-are-created-again
    cites: [C-5, R-59]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - &createType { run: "cluster restype Tape /create /dll:tape.dll" }
      - run: cluster restype Tape /delete
      - refused: { step: &findType { run: cluster restype Tape /prop | find "tape.dll" } }
      - *createType
      - *findType
      - &addValue { run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A } }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: { line: 'reg delete HKLM\Software\Vendor\App /v Port /f', on: A }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: A } } }
      - *addValue
      - move: { group: G1, to: B }
      - within: { time: 5m, expect: { group: G1, owner: B, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port | find "8080"', on: B }

  # The deleted logs leave a gap, so /t replays only the restored logs. Mail that arrived later is lost.
  - id: D-69-a-store-without-its-logs-is-restored-from-its-backup
    cites: [D-69, D-42]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 2h
      - files: { evs: EVS1, do: delete, which: allLogs }
      - fault: { kind: power, node: A }
      - wait: 10m
      - refused: { step: &mount { systemManager: { do: mountStore, server: EVS1 } } }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2h
      - run: { line: 'eseutil /cc E:\Restore /t', on: B }
      - wait: 1h
      - *mount
      - within: { time: 10m, expect: { store: { evs: EVS1 }, mounted: true, mail: partLost } }
      - &usersHaveMail { within: { time: 15m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } } }

  - id: L-7-a-storage-group-and-its-store-are-created-again
    cites: [L-5, L-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB }] }
    steps:
      - &createStorageGroup
        systemManager:
          { do: createStorageGroup, server: EVS1, storageGroup: SG2, logPath: 'E:\SG2', systemPath: 'E:\SG2' }
      - &createStore
        systemManager:
          { do: createMailboxStore, server: EVS1, storageGroup: SG2, store: New, database: 'E:\SG2\new.edb' }
      - &mountNew { systemManager: { do: mountStore, server: EVS1, storageGroup: SG2, store: New } }
      - wait: 5m
      - systemManager: { do: dismountStore, server: EVS1, storageGroup: SG2, store: New }
      - systemManager: { do: deleteStore, server: EVS1, storageGroup: SG2, store: New }
      - systemManager: { do: deleteStorageGroup, server: EVS1, storageGroup: SG2 }
      - refused: { step: *mountNew }
      - *createStorageGroup
      - *createStore
      - *mountNew
      - wait: 5m
      - systemManager: { do: moveMailboxes, server: EVS1, toStorageGroup: SG2, toStore: New, mailboxes: 10 }
      - within: { time: 2h, expect: { store: { evs: EVS1, store: New }, mounted: true, mailboxes: 10 } }
      - *usersHaveMail

  - id: E-69-a-virtual-server-is-created-again-in-its-group
    cites: [E-69, E-29]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 0 }] }
    steps:
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - removeEvs: EVS1
      - expect: { exchangeServers: [] }
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - create:
          group: EVS1
          resource:
            {
              name: SA (EVS1),
              type: Microsoft Exchange System Attendant,
              dependsOn: [Name (EVS1), Disk (EVS1)],
            }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - expect: { exchangeServers: [EVS1] }
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true } }

  - id: E-71-exchange-is-reinstalled-on-a-node
    cites: [E-71]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - setup: { node: B, do: remove }
      - within: { time: 1h, expect: { node: B, exchange: false } }
      - setup: B
      - within: { time: 2h, expect: { node: B, exchange: true, state: Up } }
      - move: { group: EVS1, to: B }
      - &onlineOnB { within: { time: 15m, expect: { group: EVS1, owner: B, state: Online } } }
      - *usersHaveMail

  - id: GX-51-goexchange-is-reinstalled
    cites: [GX-51, GX-43]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - uninstall: { node: A, software: goexchange }
      - refused:
          { step: &createJob { goexchange: { do: createJob, node: A } }, code: goexchange.notInstalled }
      - install: { node: A, software: goexchange }
      - *createJob
      - goexchange: { do: run, node: A }
      - within: { time: 9h, expect: { goexchange: { node: A }, result: Completed } }

  - id: H-141-a-deleted-volume-is-created-again
    cites: [H-141, L-31]
    given: { nodes: [A], groups: [{ name: G1 }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 2 }
      - &format { disks: { do: format, node: A, disk: 2, letter: S } }
      - wait: 2m
      - disks: { do: delete, node: A, disk: 2 }
      - expect: { volume: { disk: 2 }, fileSystem: none }
      - run: 'echo select disk 2 > C:\d.txt & echo create partition primary >> C:\d.txt & diskpart /s C:\d.txt'
      - *format
      - wait: 2m
      - create: { resource: { name: D, type: Physical Disk, disk: S }, group: G1 }
      - online: { resource: D }
      - within: { time: 1m, expect: { resource: D, state: Online } }
      - expect: { volume: { disk: 2 }, at: "S:", fileSystem: NTFS }

  - id: H-53-stores-mount-again-with-their-drive-letter-and-mount-point
    cites: [H-52, H-53]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - disks: { do: format, node: A, disk: 3, folder: 'E:\Data' }
      - wait: 2m
      - create:
          resource: { name: D2, type: Physical Disk, disk: 'E:\Data', dependsOn: [Disk (EVS1)] }
          group: EVS1
      - online: { resource: D2 }
      - wait: 1m
      - systemManager: { do: createMailboxStore, server: EVS1, store: New, database: 'E:\Data\new.edb' }
      - &mountInFolder { systemManager: { do: mountStore, server: EVS1, store: New } }
      - &mountedInFolder { within: { time: 5m, expect: { store: { evs: EVS1, store: New }, mounted: true } } }
      - disks: { do: unmount, node: A, disk: 3 }
      - expect: { store: { evs: EVS1, store: New }, mounted: false }
      - refused: { step: *mountInFolder, code: store.pathLost }
      - disks: { do: mount, node: A, disk: 3, folder: 'E:\Data' }
      - *mountInFolder
      - *mountedInFolder
      - run: { line: "mountvol E: /d", on: A }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - disks: { do: letter, node: A, disk: 2, letter: E }
      - *mount
      - *mountInFolder
      - *mountedInFolder
      - *usersHaveMail
      - move: { group: EVS1, to: B }
      - *onlineOnB
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }

  - id: T-18-a-target-portal-and-a-persistent-target-are-added-again
    cites: [T-18]
    given:
      nodes: [A, B]
      storage: iscsi
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - iscsi: { node: B, do: forget }
      - iscsi: { node: B, do: removePortal }
      - reboot: B
      - wait: 15m
      - expect: { disk: R1, seenBy: [A] }
      - refused: { step: &logOn { iscsi: { node: B, do: logOn, persistent: true } } }
      - iscsi: { node: B, do: addPortal }
      - *logOn
      - reboot: B
      - wait: 15m
      - move: { group: G1, to: B }
      - within: { time: 5m, expect: { group: G1, owner: B, state: Online } }

  - id: B-34-a-deleted-nlb-host-is-added-again
    cites: [B-34]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - nlb: { do: deleteHost, host: H2 }
      - within: { time: 1m, expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } } }
      - nlb: { do: addHost, host: H2 }
      - within: { time: 1m, expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.5 } } }

  - id: HW-8-a-removed-drive-is-put-back
    cites: [HW-8]
    given: { nodes: [A, B], raid: [{ disk: 1, level: 1, drives: 2 }] }
    steps:
      - takeOut: ARRAY/bay1
      - expect: { raid: 1, state: Degraded }
      - fit: { part: ARRAY/bay1, same: true }
      - within: { time: 3h, expect: { raid: 1, state: Ok } }
      - expect: { part: ARRAY/bay1, state: Ok, led: green }
