# The rules of [MS-CMRP] version 3, through PowerShell. The scenario of a known departure shows the simulator's behavior.
cases:
  - id: CM-1-v3-unique-resource-names
    cites: [CM-1]
    given: &plain
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
    steps:
      - refused:
          {
            step: { run: 'Add-ClusterResource r1 -Group G1 -ResourceType "Generic Application"' },
            code: 5010,
          }

  - id: CM-2-v3-characters-in-names
    cites: [CM-2]
    given: *plain
    steps:
      - run: '(Get-ClusterResource R3).Name = "Web <1>?"'
      - expect: { resource: "Web <1>?", state: Online }

  - id: CM-3-v3-state-of-a-new-resource
    cites: [CM-3]
    given: *plain
    steps:
      - run: 'Add-ClusterResource R4 -Group G1 -ResourceType "Generic Application"'
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online, owner: B } }
      - always: { for: 2m, expect: { resource: R4, state: Offline, owner: B } }

  - id: CM-4-v3-resources-without-a-dll
    cites: [CM-4]
    given: *plain
    steps:
      - run: "Add-ClusterResourceType Tape tape.dll"
      - refused: { step: { run: 'Add-ClusterResource T1 -Group G1 -ResourceType "Tape"' } }

  - id: CM-5-v3-renaming-a-resource
    cites: [CM-5]
    given: *plain
    steps:
      - refused: { step: { run: '(Get-ClusterResource R1).Name = "r2"' }, code: 183 }
      - refused: { step: { run: '(Get-ClusterResource R1).Name = " "' }, code: 123 }

  - id: CM-6-v3-deleting-a-running-resource
    cites: [CM-6]
    given: *plain
    steps:
      - refused: { step: { delete: { resource: R3 } }, code: 5019 }
      - refused: { step: { run: "Remove-ClusterResource R1 -Force" }, code: 5001 }
      - expect: { group: G1, state: Online }
      # The cmdlet takes a resource offline before it asks the cluster to delete it.
      - run: { line: "Remove-ClusterResource R3 -Force; @(Get-ClusterResource R?).Count", prints: "2" }
      - run: { line: "Remove-ClusterResource R1, R2 -Force; @(Get-ClusterResource R?).Count", prints: "0" }

  - id: CM-7-v3-deleting-a-core-resource
    cites: [CM-7]
    given: *plain
    steps:
      - offline: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Offline } }
      - refused: { step: { run: 'Remove-ClusterResource "Cluster Name" -Force' }, code: 5026 }

  - id: CM-8-v3-deleting-a-provider
    cites: [CM-8]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: "Remove-ClusterResource R1 -Force" }, code: 5001 }
      - run: "Remove-ClusterResource R2 -Force"
      - run: "Remove-ClusterResource R1 -Force"

  - id: CM-9-v3-deleting-a-failed-resource
    cites: [CM-9]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - run: "Remove-ClusterResource R3 -Force"
      - expect: { group: G1, state: Online }

  - id: CM-10-v3-pending-states
    cites: [CM-10]
    given: &slow
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
            - { name: Slow, behaviour: { onlineAfter: 30s } }
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - expect: { resource: Slow, state: Online Pending, owner: A }

  - id: CM-11-v3-dependents-of-a-failed-resource
    cites: [CM-11]
    given: *plain
    steps:
      - set: { resource: R1, restart: false }
      - run: "Test-ClusterResourceFailure R1"
      - within: { time: 1m, expect: { resource: R2, state: Offline } }

  - id: CM-12-v3-recovery-from-an-initiated-failure
    cites: [CM-12]
    given: *plain
    steps:
      - run: "Test-ClusterResourceFailure R2"
      - within: { time: 1m, expect: { event: 1069, about: R2 } }
      - within: { time: 1m, expect: { resource: R2, state: Online } }

  - id: CM-13-v3-states-in-which-a-failure-can-be-initiated
    cites: [CM-13]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - refused: { step: { run: "Test-ClusterResourceFailure Slow" }, code: 5023 }
      - online: { resource: Slow }
      - wait: 5s
      - run: "Test-ClusterResourceFailure Slow"
      - within: { time: 1m, expect: { event: 1069, about: Slow } }

  - id: CM-14-v3-starting-providers-first
    cites: [CM-14]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "Start-ClusterResource R2"
      - within: { time: 1m, expect: { resource: R2, state: Online } }
      - expect: { resource: R1, state: Online }
      - expect: { resource: R3, state: Offline }

  - id: CM-15-v3-starting-an-online-resource
    cites: [CM-15]
    given: *plain
    steps:
      - run: "Start-ClusterResource R1"
      - always: { for: 2m, expect: { resource: R1, state: Online } }

  - id: CM-16-v3-requests-for-a-pending-resource
    cites: [CM-16]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - refused: { step: { run: "Start-ClusterResource Slow" }, code: 5023 }
      - refused: { step: { run: "Stop-ClusterResource Slow" }, code: 5023 }

  - id: CM-17-v3-starting-a-resource-on-a-paused-node
    cites: [CM-17]
    given: *plain
    steps:
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - pause: A
      - refused: { step: { run: "Start-ClusterResource R3" }, code: 70 }

  - id: CM-18-v3-stopping-an-offline-resource
    cites: [CM-18]
    given: *plain
    steps:
      - set: { resource: R1, restart: false }
      - fail: R1
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - run: "Stop-ClusterResource R2"
      - run: "Stop-ClusterResource R2"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - always: { for: 2m, expect: { resource: R2, state: Offline } }

  - id: CM-19-v3-stopping-a-failed-resource
    cites: [CM-19]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - refused: { step: { run: "Stop-ClusterResource R3" }, code: 5038 }

  - id: CM-20-v3-existing-and-missing-dependencies
    cites: [CM-20]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: "Add-ClusterResourceDependency R2 R1" }, code: 5003 }
      - refused: { step: { run: "Remove-ClusterResourceDependency R3 R1" }, code: 5002 }

  - id: CM-21-v3-states-in-which-a-dependency-can-be-added
    cites: [CM-21]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - refused: { step: { run: "Add-ClusterResourceDependency R2 R3" }, code: 5019 }
      - run: "Add-ClusterResourceDependency R3 R1"
      - online: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Online } }
      - run: "Add-ClusterResourceDependency R2 R3"

  - id: CM-22-v3-circular-dependencies
    cites: [CM-22]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: "Add-ClusterResourceDependency R1 R2" }, code: 1059 }
      - refused: { step: { run: "Add-ClusterResourceDependency R1 R1" }, code: 87 }

  - id: CM-23-v3-dependencies-of-the-quorum-resource
    cites: [CM-23]
    given: *plain
    steps:
      - refused:
          { step: { run: 'Add-ClusterResourceDependency "File Share Witness" "Cluster Name"' }, code: 5069 }

  - id: CM-24-v3-states-in-which-a-dependency-can-be-removed
    cites: [CM-24]
    given: *plain
    steps:
      - run: "Remove-ClusterResourceDependency R2 R1"
      - refused: { step: { run: "Remove-ClusterResourceDependency R2 R1" }, code: 5002 }

  - id: CM-27-v3-removing-the-current-owner
    cites: [CM-27]
    given: *plain
    steps:
      - refused: { step: { run: "Set-ClusterOwnerNode -Resource R3 -Owners B" }, code: 5023 }
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - run: "Set-ClusterOwnerNode -Resource R3 -Owners B"

  - id: CM-28-v3-moving-a-group-to-a-node-that-is-not-a-possible-owner
    cites: [CM-28]
    given: *plain
    steps:
      - set: { resource: R1, possibleOwners: [A] }
      - refused: { step: { run: "Move-ClusterGroup G1 -Node B" }, code: owner.notPossible }

  - id: CM-29-v3-no-active-possible-owner
    cites: [CM-29]
    given: *plain
    steps:
      - set: { resource: R1, possibleOwners: [A] }
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: G1, state: Offline, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline, owner: B } }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-30-v3-changing-a-resources-group
    cites: [CM-30]
    given: *plain
    steps:
      - refused: { step: { run: "Move-ClusterResource R2 -Group G1" }, code: 183 }
      - create: { group: { name: G2, owner: A } }
      - run: "Move-ClusterResource R2 -Group G2"
      - move: { group: G2, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online, owner: B } }
      - expect: { resource: R3, state: Online, owner: A }

  - id: CM-31-v3-changing-to-a-group-on-another-node
    cites: [CM-31]
    given: *plain
    steps:
      - create: { group: { name: G2, owner: B } }
      - refused: { step: { run: "Move-ClusterResource R3 -Group G2" }, code: 5019 }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - set: { resource: R1, possibleOwners: [A] }
      - refused: { step: { run: "Move-ClusterResource R2 -Group G2" }, code: 5015 }
      - run: "Move-ClusterResource R3 -Group G2"
      - expect: { resource: R3, owner: B }

  - id: CM-32-v3-stopping-dependents-first
    cites: [CM-32]
    given: *plain
    steps:
      - run: "Stop-ClusterResource R1"
      - within: { time: 1m, expect: { resource: R1, state: Offline } }
      - expect: { resource: R2, state: Offline }
      - expect: { resource: R3, state: Online }

  - id: CM-33-v3-private-properties-of-an-online-resource
    cites: [CM-33]
    given: &address
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
    steps:
      - run: "Get-ClusterResource IP1 | Set-ClusterParameter Address 10.1.0.177"
      - refused: { step: { run: { on: B, line: "ping 10.1.0.177" } } }
      - offline: { resource: IP1 }
      - within: { time: 1m, expect: { resource: IP1, state: Offline } }
      - online: { resource: IP1 }
      - within: { time: 1m, expect: { resource: IP1, state: Online } }
      - run: { on: B, line: "ping 10.1.0.177" }

  - id: CM-34-v3-maintenance-mode-of-other-resources
    cites: [CM-34]
    given: *plain
    steps:
      - refused: { step: { run: "Suspend-ClusterResource R1" }, code: 1 }

  - id: CM-35-v3-end-of-maintenance-mode
    cites: [CM-35]
    given: &disk
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: G1
          owner: A
          resources:
            - { name: D1, type: Physical Disk }
    steps:
      - run: "Suspend-ClusterResource D1"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - run: { line: (Get-ClusterResource D1).MaintenanceMode, prints: "True" }

  - id: CM-36-v3-unique-resource-types
    cites: [CM-36]
    given: *plain
    steps:
      - run: "Add-ClusterResourceType Tape tape.dll"
      - refused: { step: { run: "Add-ClusterResourceType tape tape.dll" }, code: 5010 }

  - id: CM-37-v3-deleting-a-resource-type-in-use
    cites: [CM-37]
    given: *plain
    steps:
      - refused: { step: { run: 'Remove-ClusterResourceType "IP Address"' }, code: 145 }

  - id: CM-38-v3-deleting-an-unused-resource-type
    cites: [CM-38]
    given: *plain
    steps:
      - run: "Add-ClusterResourceType Tape tape.dll"
      - run: 'Remove-ClusterResourceType "Tape"'
      - refused: { step: { run: 'Remove-ClusterResourceType "Generic Script"' }, code: 50 }

  - id: CM-39-v3-complex-dependencies
    cites: [CM-39]
    given: *plain
    steps:
      - refused: { step: { run: 'Set-ClusterResourceDependency R2 "[R1] or [R3]"' } }

  - id: CM-40-v3-owner-of-a-new-group
    cites: [CM-40]
    given: *plain
    steps:
      - run: { on: B, line: "Add-ClusterGroup G2" }
      - expect: { group: G2, state: Offline, owner: B }

  - id: CM-41-v3-unique-group-names
    cites: [CM-41]
    given: *plain
    steps:
      - refused: { step: { run: "Add-ClusterGroup g1" }, code: 5010 }

  - id: CM-42-v3-deleting-a-group-with-resources
    cites: [CM-42]
    given: *plain
    steps:
      - refused: { step: { run: 'Remove-ClusterGroup "G1" -Force' }, code: 145 }
      - refused: { step: { run: 'Remove-ClusterGroup "Cluster Group" -Force' }, code: 5026 }

  - id: CM-43-v3-renaming-a-group
    cites: [CM-43]
    given: *plain
    steps:
      - refused: { step: { run: '(Get-ClusterGroup G1).Name = "Cluster Group"' }, code: 183 }
      - refused: { step: { run: '(Get-ClusterGroup G1).Name = " "' }, code: 123 }

  - id: CM-44-v3-precedence-of-group-states
    cites: [CM-44]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - expect: { group: G1, state: Pending }
      - fail: R3
      - expect: { group: G1, state: Failed }

  - id: CM-45-v3-partially-online-groups
    cites: [CM-45]
    given: *plain
    steps:
      - offline: { resource: R2 }
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - expect: { group: G1, state: Partially Online }

  - id: CM-46-v3-starting-a-group
    cites: [CM-46]
    given: *slow
    steps:
      - run: "Start-ClusterGroup G1"
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - wait: 5s
      - refused: { step: { run: "Start-ClusterGroup G1" }, code: 5023 }
      - within: { time: 1m, expect: { group: G1, state: Online } }

  - id: CM-47-v3-starting-a-group-on-a-paused-node
    cites: [CM-47]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - pause: A
      - refused: { step: { run: "Start-ClusterGroup G1" }, code: 70 }

  - id: CM-48-v3-stopping-a-group
    cites: [CM-48]
    given: *plain
    steps:
      - run: "Stop-ClusterGroup G1"
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "Stop-ClusterGroup G1"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline } }

  - id: CM-49-v3-anti-affinity-of-a-starting-group
    cites: [CM-49]
    given: *plain
    steps:
      - set: { group: G1, antiAffinity: [Web] }
      - set: { group: Cluster Group, antiAffinity: [Web] }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "Start-ClusterGroup G1"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-50-v3-moving-a-pending-group
    cites: [CM-50]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - refused: { step: { run: "Move-ClusterGroup G1" }, code: group.busy }

  - id: CM-51-v3-moving-a-group-without-a-target
    cites: [CM-51]
    given: *plain
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "Move-ClusterGroup G1" }, code: 5005 }

  - id: CM-52-v3-moving-a-group-to-its-owner
    cites: [CM-52]
    given: *plain
    steps:
      - run: "Move-ClusterGroup G1 -Node A"
      - always: { for: 2m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-53-v3-moving-a-group-to-an-unavailable-node
    cites: [CM-53]
    given: *plain
    steps:
      - pause: B
      - refused: { step: { run: "Move-ClusterGroup G1 -Node B" }, code: 70 }
      - resume: B
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "Move-ClusterGroup G1 -Node B" }, code: 5005 }

  - id: CM-54-v3-states-after-a-move
    cites: [CM-54]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - offline: { resource: R2 }
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - run: "Move-ClusterGroup G1 -Node B"
      - within: { time: 1m, expect: { resource: R3, state: Online, owner: B } }
      - expect: { resource: R2, state: Offline }

  - id: CM-55-v3-preferred-owners
    cites: [CM-55]
    given: &three
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
    steps:
      - run: "Set-ClusterOwnerNode -Group G1 -Owners C,B"
      - run: "Move-ClusterGroup G1"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: C } }

  - id: CM-56-v3-pausing-a-node
    cites: [CM-56]
    given: *plain
    steps:
      - run: "Suspend-ClusterNode A"
      - run: "Suspend-ClusterNode A"
      - expect: { node: A, state: Paused }
      - resume: A
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "Suspend-ClusterNode B" }, code: 5050 }

  - id: CM-57-v3-failover-to-a-paused-node
    cites: [CM-57]
    given: *plain
    steps:
      - pause: B
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: G1, state: Offline, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline, owner: B } }
      - run: { on: B, line: "Resume-ClusterNode B" }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-58-v3-resuming-a-node
    cites: [CM-58]
    given: *plain
    steps:
      - pause: B
      - run: "Resume-ClusterNode B"
      - run: "Move-ClusterGroup G1 -Node B"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-59-v3-draining-a-node
    cites: [CM-59]
    given: *plain
    steps:
      - run: "Suspend-ClusterNode A -Drain"
      - refused: { step: { run: "Suspend-ClusterNode A -Drain" }, code: 5962 }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - refused: { step: { run: "Suspend-ClusterNode B -Drain" }, code: 5050 }

  - id: CM-60-v3-forced-drain
    cites: [CM-60]
    given: *plain
    steps:
      - set: { resource: R1, possibleOwners: [A] }
      - run: "Suspend-ClusterNode A -Drain -ForceDrain"
      - within: { time: 1m, expect: { group: G1, state: Offline, owner: A } }

  - id: CM-61-v3-evicting-a-node
    cites: [CM-61]
    given: *three
    steps:
      - run: { on: B, line: "Remove-ClusterNode A -Force" }
      - within: { time: 3m, expect: { group: G1, state: Online, ownerNot: A } }
      - within: { time: 3m, expect: { group: Cluster Group, state: Online, ownerNot: A } }
      - move: { group: G1, to: B }
      - wait: 1m
      - stopService: C
      - within: { time: 1m, expect: { node: C, state: Down } }
      - run: { on: B, line: "Remove-ClusterNode C -Force" }
      - refused: { step: { run: { on: B, line: "Suspend-ClusterNode C" } }, code: 5042 }
      - always: { for: 2m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-62-v3-references-to-an-evicted-node
    cites: [CM-62]
    given: *three
    steps:
      - set: { group: G1, preferredOwners: [C] }
      - stopService: C
      - within: { time: 1m, expect: { node: C, state: Down } }
      - run: "Remove-ClusterNode C -Force"
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }
      - run: { line: "@((Get-ClusterOwnerNode -Group G1).OwnerNodes).Count", prints: "0" }

  - id: CM-63-v3-valid-cluster-names
    cites: [CM-63]
    given: *plain
    steps:
      - refused: { step: { run: '(Get-Cluster).Name = "SIXTEEN-LETTERS1"' }, code: 1743 }
      - refused: { step: { run: '(Get-Cluster).Name = "B"' }, code: 123 }

  - id: CM-64-v3-renaming-a-running-cluster
    cites: [CM-64]
    given: *plain
    steps:
      - refused: { step: { run: '(Get-Cluster).Name = "NEW"' }, code: 5019 }
      - offline: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Offline } }
      - run: '(Get-Cluster).Name = "NEW"'
      - online: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Online } }
      - run: { on: B, line: "ping NEW" }

  - id: CM-67-v3-quorum-disk-in-maintenance-mode
    cites: [CM-67]
    given: &spare
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      groups:
        - name: Available Storage
          owner: A
          resources:
            - { name: D1, type: Physical Disk }
    steps:
      - run: "Suspend-ClusterResource D1"
      - refused: { step: { run: "Set-ClusterQuorum -DiskWitness D1" }, code: 5023 }

  - id: CM-68-v3-quorum-disk-with-dependents
    cites: [CM-68]
    given: *spare
    steps:
      - run: 'Add-ClusterResource R9 -Group "Available Storage" -ResourceType "Generic Application"'
      - run: "Add-ClusterResourceDependency R9 D1"
      - refused: { step: { run: "Set-ClusterQuorum -DiskWitness D1" }, code: 5069 }

  - id: CM-70-v3-renaming-a-network
    cites: [CM-70]
    given: *plain
    steps:
      - refused: { step: { run: '(Get-ClusterNetwork private).Name = "public"' }, code: 183 }

  - id: CM-72-v3-persistent-state-of-a-failed-resource
    cites: [CM-72]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - run: "Stop-ClusterResource R3 -ErrorAction SilentlyContinue; 1"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R3, state: Online } }

  - id: CM-74-v3-resuming-a-node-that-is-not-paused
    cites: [CM-74]
    given: *plain
    steps:
      - refused: { step: { run: "Resume-ClusterNode B" }, code: 5058 }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "Resume-ClusterNode B" }, code: 5050 }

  - id: CM-77-v3-required-dependencies
    cites: [CM-77]
    given: *plain
    steps:
      - offline: { resource: Cluster IP Address }
      - within: { time: 1m, expect: { resource: Cluster IP Address, state: Offline } }
      - refused:
          {
            step: { run: 'Remove-ClusterResourceDependency "Cluster Name" "Cluster IP Address"' },
            code: resource.dependencyMissing,
          }

  - id: CM-78-v3-regrouping-the-quorum-resource
    cites: [CM-78]
    given: *plain
    steps:
      - refused: { step: { run: 'Move-ClusterResource "File Share Witness" -Group G1' }, code: 5026 }
