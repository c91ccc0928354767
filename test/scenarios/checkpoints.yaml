# yaml-language-server: $schema=../../public/scenario.schema.json
# Registry checkpoints that move with a resource (R-27, R-59), and checkpoint failures (V-8).
certification: [70-223.cluster-service]
cases:
  # Entire keys are saved and restored, so the value names show which version a node has.
  - id: R-59-a-key-goes-along-to-the-next-owner
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheckpoints:"Software\Vendor\App"'
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App', on: B } }, code: 1 }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: B }
      - expect: { event: 1024, count: 0, since: start }

  - id: R-59-what-changes-while-it-is-online-is-saved
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: { line: 'reg add HKLM\Software\Vendor\App\Paths /v Log /d C:\Log', on: A }
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { resource: R1, owner: B, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App\Paths /v Log', on: B }

  - id: R-59-only-the-owner-is-watched
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Draft /d 1', on: B }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: B }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App /v Draft', on: B } }, code: 1 }

  - id: R-59-edits-while-it-is-offline-are-overwritten
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - offline: { resource: R1 }
      - within: { time: 20s, expect: { resource: R1, state: Offline } }
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Draft /d 1', on: A }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Draft', on: A }
      - online: { resource: R1 }
      - within: { time: 20s, expect: { resource: R1, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: A }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App /v Draft', on: A } }, code: 1 }

  - id: R-59-a-key-that-does-not-go-along-stays-behind
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: { line: 'reg add HKLM\Software\Vendor\App2 /v Port /d 8081', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App2', on: B } }, code: 1 }

  - id: R-59-a-key-that-was-taken-out-no-longer-goes-along
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - run: 'cluster resource R1 /removecheck:software\vendor\app'
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App', on: B } }, code: 1 }

  - id: R-59-the-errors-of-checkpoints
    cites: [R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - refused: { step: { run: 'cluster resource R1 /addcheck:Software\Vendor\App' }, code: 2 }
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - refused: { step: { run: 'cluster resource R1 /addcheck:\Software\Vendor\App' }, code: 161 }
      - refused: { step: { run: 'cluster resource R1 /removecheck:Software\Vendor\App' }, code: 2 }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - refused: { step: { run: 'cluster resource R1 /addcheck:SOFTWARE\VENDOR\APP' }, code: 183 }

  - id: R-27-the-checkpoints-go-with-the-resource
    cites: [R-27]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - offline: { resource: R1 }
      - within: { time: 20s, expect: { resource: R1, state: Offline } }
      - delete: { resource: R1 }
      - create: { resource: R1, group: G1 }
      - refused: { step: { run: 'cluster resource R1 /removecheck:Software\Vendor\App' }, code: 2 }
      - online: { resource: R1 }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App', on: B } }, code: 1 }

  # Quorum problems
  - id: V-8-a-copy-that-is-gone-cannot-be-restored
    cites: [V-8, R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - fault: { kind: quorumLogMissing }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - expect: { event: 1024, source: ClusSvc, log: System, on: B, about: R1, count: 1 }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App', on: B } }, code: 1 }

  - id: V-8-the-next-change-while-it-is-online-saves-the-key-anew
    cites: [V-8, R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - fault: { kind: quorumLogCorrupt }
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8081 /f', on: A }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - expect: { event: 1024, count: 0 }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: B }

  - id: V-8-resetquorumlog-brings-no-copies-back
    cites: [V-8, Q-43, Q-47]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - stopService: A
      - wait: 1m
      - fault: { kind: quorumLogMissing }
      - startService: { node: A, switches: /resetquorumlog }
      - within: { time: 5m, expect: { resource: R1, state: Online } }
      - expect: { event: 1024, on: A, about: R1, count: 1 }

  - id: V-8-files-from-a-backup-are-as-good-as-before
    cites: [V-8, Q-47]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - fault: { kind: quorumLogMissing }
      - heal: { kind: quorumLogMissing }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - expect: { event: 1024, count: 0 }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: B }

  - id: V-8-without-the-quorum-nothing-can-be-restored
    cites: [V-8, Q-41]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - stopService: A
      - wait: 1m
      - startService: { node: A, switches: /fixquorum }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - online: { resource: R1 }
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - expect: { event: 1024, on: A, about: R1, since: start, count: 1 }
      - refused: { step: { run: 'cluster resource R1 /addcheck:Software\Vendor' }, code: 5023 }

  - id: V-8-a-new-quorum-disk-has-no-copies-of-the-one-that-died
    cites: [V-8, Q-46]
    given:
      nodes: [A]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }] }
        - { name: G2, owner: A, resources: [{ name: DR, type: Physical Disk }] }
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - stopService: A
      - wait: 1m
      - startService: { node: A, switches: /fixquorum }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - online: { resource: DR }
      - within: { time: 1m, expect: { resource: DR, state: Online } }
      - run: cluster /quorum:DR
      - stopService: A
      - wait: 1m
      - startService: A
      - within: { time: 5m, expect: { resource: R1, state: Online } }
      - expect: { event: 1024, on: A, about: R1, since: start, count: 1 }

  - id: Q-50-a-full-quorum-disk-takes-no-checkpoint
    cites: [Q-50, R-59]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Port /d 8080', on: A }
      - run: 'cluster resource R1 /addcheck:Software\Vendor\App'
      - fault: { kind: quorumFull }
      - refused: { step: { run: 'cluster resource R1 /addcheck:Software\Vendor' }, code: 112 }
      - run: { line: 'reg add HKLM\Software\Vendor\App /v Late /d 1', on: A }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }
      - run: { line: 'reg query HKLM\Software\Vendor\App /v Port', on: B }
      - refused: { step: { run: { line: 'reg query HKLM\Software\Vendor\App /v Late', on: B } }, code: 1 }
