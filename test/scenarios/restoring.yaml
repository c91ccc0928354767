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
      - createAccount: helper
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
