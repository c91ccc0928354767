# Drain and quarantine in current clusters.
cases:
  - id: WS-52-a-pause-without-a-drain-moves-nothing
    cites: [WS-52]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Suspend-ClusterNode A
      - wait: 1m
      - expect: { group: FS1, owner: A, state: Online }
      - refused: { step: { run: "Suspend-ClusterNode B -Drain" } }

  - id: WS-56-a-drained-node-stays-paused-through-a-restart
    cites: [WS-56, WS-53, WS-55, WS-84]
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Suspend-ClusterNode A -Drain -TargetNode C
      - wait: 1m
      - expect: { group: FS1, owner: C, state: Online }
      - expect: { quorum: {}, owner: C }
      - run: (Get-ClusterNode A).DrainStatus | findstr Completed
      - shutdown: A
      - wait: 3m
      - powerOn: A
      - wait: 5m
      - expect: { node: A, state: Paused }
      - run: Resume-ClusterNode A -Failback Immediate
      - wait: 1m
      - expect: { group: FS1, owner: A, state: Online }
      - run: (Get-ClusterNode A).DrainStatus | findstr NotInitiated

  - id: WS-56-a-node-that-is-shutting-down-cannot-be-resumed-or-paused
    cites: [WS-56]
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Suspend-ClusterNode B -Drain -Wait
      - shutdown: B
      - refused: { step: { run: Resume-ClusterNode B }, code: node.stopping }
      - refused: { step: { resume: B }, code: node.stopping }
      - expect: { node: B, state: Paused }
      - wait: 3m
      - shutdown: C
      - refused: { step: { run: Suspend-ClusterNode C }, code: node.stopping }
      - refused: { step: { run: Suspend-ClusterNode C -Drain }, code: node.stopping }

  - id: WS-84-roles-do-not-return-by-default
    cites: [WS-84, WS-55]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A, preferredOwners: [A], failback: immediate }]
    steps:
      - run: Suspend-ClusterNode A -Drain
      - wait: 1m
      - run: Resume-ClusterNode A
      - wait: 5m
      - expect: { group: FS1, owner: B, state: Online }

  - id: WS-55-failback-by-policy-waits-for-the-failback-hours
    cites: [WS-55]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A, failback: { from: 10, to: 11 } }]
    steps:
      - run: Suspend-ClusterNode A -Drain
      - wait: 1m
      - run: Resume-ClusterNode A -Failback Policy
      - wait: 50m
      - expect: { group: FS1, owner: B, state: Online }
      - wait: 15m
      - expect: { group: FS1, owner: A, state: Online }

  - id: WS-83-a-role-that-cannot-move-fails-the-drain
    cites: [WS-83, WS-54]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
      groups: [{ name: App, owner: A, resources: [{ name: R1, possibleOwners: [A] }] }]
    steps:
      - run: Suspend-ClusterNode A -Drain
      - wait: 1m
      - run: (Get-ClusterNode A).DrainStatus | findstr Failed
      - expect: { event: 1137 }
      - expect: { node: A, state: Up }
      - expect: { group: App, owner: A, state: Online }
      - run: Suspend-ClusterNode A -Drain -ForceDrain
      - wait: 1m
      - expect: { node: A, state: Paused }
      - expect: { group: App, state: Offline }

  - id: WS-54-a-role-that-fails-on-its-target-returns
    cites: [WS-54, WS-83]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: hba, node: B }
      - run: Suspend-ClusterNode A -Drain
      - wait: 3m
      - run: (Get-ClusterNode A).DrainStatus | findstr Failed
      - expect: { group: FS1, owner: A, state: Online }
      - expect: { group: Available Storage, owner: A, state: Online }

  - id: WS-55-a-failback-during-the-drain-returns-the-role
    cites: [WS-55]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Suspend-ClusterNode A -Drain
      - run: Resume-ClusterNode A -Failback Immediate
      - wait: 2m
      - expect: { group: FS1, owner: A, state: Online }

  - id: WS-48-three-departures-quarantine-a-node-for-two-hours
    cites: [WS-48, WS-49, WS-51, WS-82]
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - expect: { node: C, state: Down, quarantined: true }
      - expect: { event: 1672, on: A, about: C }
      - run: (Get-ClusterNode C).StatusInformation | findstr Quarantined
      - never: { for: 110m, expect: { node: C, state: Up } }
      - wait: 15m
      - expect: { node: C, state: Up, quarantined: false }

  - id: WS-82-clean-and-old-departures-do-not-count
    cites: [WS-82, WS-48]
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - stopService: C
      - wait: 1m
      - startService: C
      - wait: 1h
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - expect: { node: C, state: Up, quarantined: false }

  - id: WS-50-four-nodes-quarantine-only-one
    cites: [WS-50, WS-49]
    given:
      nodes: [A, B, C, D]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: (Get-Cluster).QuarantineThreshold = 1
      - fault: { kind: serviceCrash, node: D }
      - wait: 2m
      - fault: { kind: serviceCrash, node: C }
      - wait: 2m
      - expect: { node: D, quarantined: true }
      - expect: { node: C, state: Up }
      - run: Start-ClusterNode D -ClearQuarantine
      - wait: 1m
      - expect: { node: D, state: Up }

  - id: WS-58-naming-one-member-validates-them-all
    cites: [WS-58]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: part, part: B/hba1 }
      - fault: { kind: part, part: B/hba2 }
      - run: Test-Cluster -Node A
      - wait: 3m
      - run: { line: 'findstr /c:"not visible to B" C:\Windows\Cluster\Reports\Validation-1.txt', on: A }

  - id: WS-87-a-new-role-takes-over-the-users-of-a-deleted-one
    cites: [WS-87]
    given:
      {
        nodes: [A, B],
        quorum: { kind: dynamic, witness: share },
        fileServers: [{ name: FS1, owner: A, users: 80 }],
      }
    steps:
      - run: Remove-ClusterGroup FS1 -RemoveResources -Force
      - wait: 2m
      - run: Add-ClusterFileServerRole -Name FILES -StaticAddress 10.1.0.77 -Storage (Get-ClusterGroup 'Available Storage' | Get-ClusterResource).Name
      - wait: 1h
      - expect: { lostUserMinutes: { evs: FILES }, atLeast: 160, atMost: 400 }

  - id: WS-87-a-role-keeps-its-users-and-its-disk-in-another-group
    cites: [WS-87, R-21]
    given:
      &role {
        nodes: [A, B],
        quorum: { kind: dynamic, witness: share },
        fileServers: [{ name: FS1, owner: A }],
      }
    steps:
      - run: Move-ClusterGroup 'Available Storage' A; Move-ClusterResource 'Disk (FS1)' -Group 'Available Storage'
      - always: { for: 10m, expect: { lostUserMinutes: { evs: FS1 }, is: 0 } }
      - refused:
          step: { run: "Add-ClusterFileServerRole -Name FS2 -Storage 'Disk (FS1)' -StaticAddress 10.1.0.77" }
          code: disk.hasDependencies

  - id: WS-87-users-lose-a-file-server-whose-name-changes
    cites: [WS-87]
    given: *role
    steps:
      - run: Get-ClusterResource 'Name (FS1)' | Set-ClusterParameter Name FS2; Move-ClusterGroup FS1 B
      - wait: 1h
      - expect: { lostUserMinutes: { evs: FS1 }, atLeast: 1000 }

  - id: WS-59-two-adapters-in-one-subnet-are-one-network
    cites: [WS-59]
    given: { nodes: [A, B], quorum: { kind: dynamic, witness: share } }
    steps:
      - connection: { node: A, network: private, address: 10.1.0.81, mask: 255.255.0.0 }
      - connection: { node: B, network: private, address: 10.1.0.82, mask: 255.255.0.0 }
      - wait: 5m
      - run:
          line: Test-Cluster -Include Network *> $null; @(Get-Content C:\Windows\Cluster\Reports\Validation-1.txt | Select-String 'Network. Warning').Count
          prints: "1"
