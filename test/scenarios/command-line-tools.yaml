# yaml-language-server: $schema=../../public/scenario.schema.json
# What the support tools change, and what the cluster leaves for them to find.
cases:
  - id: H-141-diskpart-creates-an-aligned-partition
    cites: [H-141]
    given: { nodes: [A], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 2 }
      - run:
          {
            line: 'echo select disk 2 > C:\d.txt & echo create partition primary align=64 >> C:\d.txt',
            on: A,
          }
      - run: { line: 'echo list partition >> C:\d.txt & diskpart /s C:\d.txt | find "64 KB"', on: A }
      - expect: { volume: { disk: 2 }, fileSystem: RAW }

  - id: O-121-setspn-adds-and-deletes-a-principal-name
    cites: [O-121]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - run: { line: 'setspn -L EVS1 | find "exchangeMDB/EVS1"', on: A }
      - run: { line: 'setspn -A SMTPSVC/EVS1 EVS1 && setspn EVS1 | find "SMTPSVC"', on: A }
      - run: { line: "setspn -D SMTPSVC/EVS1 EVS1", on: A }
      - refused: { step: { run: { line: 'setspn -L EVS1 | find "SMTPSVC"', on: A } } }

  - id: O-122-a-reanimated-object-must-be-enabled
    cites: [O-10, O-122]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - offline: { group: EVS1 }
      - wait: 2m
      - fault: { kind: objectDeleted, resource: Name (EVS1) }
      - run: { line: "adrestore -r EVS1", on: A }
      - online: { group: EVS1 }
      - never: { for: 20m, expect: { resource: Name (EVS1), state: Online } }
      - run: { line: "dsmod computer CN=EVS1,CN=Computers,DC=corp,DC=example -disabled no", on: A }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }

  - id: I-22-a-static-record-is-not-updated-by-the-cluster
    cites: [I-22]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - run: { line: "dnscmd DC /recordadd corp.example OLDMAIL A 10.1.0.98", on: A }
      - run: { line: 'dnscmd DC /zoneprint corp.example | find "10.1.0.98"', on: A }
      - refused: { step: { run: { line: "dnscmd DC /recordadd corp.example EVS1 A 10.1.0.99", on: A } } }
      - run: { line: "dnscmd DC /recorddelete corp.example EVS1 A /f", on: A }
      - run: { line: "dnscmd DC /recordadd corp.example EVS1 A 10.1.0.99", on: A }
      - wait: 2d
      - run: { line: 'nslookup EVS1 | find "10.1.0.99"', on: A }

  - id: Q-11-the-old-quorum-disk-keeps-the-mscs-folder
    cites: [Q-11]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }] }
    steps:
      - run: "cluster /quorum:D1"
      - run: { line: 'dir Q:\MSCS\quolog.log && dir E:\MSCS\quolog.log', on: A }

  - id: H-6-no-group-of-a-stopped-node-is-online-while-the-quorum-disk-is-checked
    cites: [H-6]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A }, evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: dirty, resource: "Disk Q:", takes: 10m }
      - fault: { kind: power, node: A }
      - wait: 1m
      - never: { for: 8m, expect: { group: EVS1, state: Online } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: W-21-a-flapping-link-logs-its-loss-and-its-recovery
    cites: [W-21]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: cable, node: A, network: private, flapping: { bad: 10s, good: 20s } }
      - wait: 1m
      - expect: { event: 1123, source: ClusSvc, on: B }
      - expect: { event: 1122, source: ClusSvc, on: B }

  - id: J-43-the-other-hosts-log-that-a-host-has-left
    cites: [J-43]
    given: { nodes: [], nlb: { hosts: [H1, H2] } }
    steps:
      - fault: { kind: power, node: H2 }
      - within: { time: 10s, expect: { event: 69, source: WLBS, on: H1 } }

  - id: C-8-state-changes-wait-without-a-limit
    cites: [C-8]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - set: { resource: R1, behaviour: { onlineAfter: 50s, offlineAfter: 50s } }
      - run: cluster group G1 /offline && echo done
      - expect: { group: G1, state: Offline }
      - run: cluster resource R1 /online && echo done
      - expect: { resource: R1, state: Online }
      - run: cluster node B /stop && cluster node B /start && echo done
      - expect: { node: B, state: Up }
