# yaml-language-server: $schema=../../public/scenario.schema.json
# Events logged for Resource Monitors, network names, groups and the Cluster service (V-39 to V-53).
certification: [70-223.cluster-service]
cases:
  - id: V-39-a-stop-that-takes-too-long
    cites: [V-39]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { offline: silent } }] }]
    steps:
      - offline: { resource: R1 }
      - wait: 179s
      - expect: { event: 1145, count: 0 }
      - within: { time: 2s, expect: { event: 1145, source: ClusSvc, on: A, about: R1 } }

  - id: V-39-a-start-that-never-ends
    cites: [V-39, V-25]
    given:
      nodes: [A, B]
      groups:
        - {
            name: G1,
            owner: A,
            resources: [{ name: R1, pendingTimeout: 30s, behaviour: { online: silent } }],
          }
    steps:
      - fail: R1
      - within: { time: 31s, expect: { event: 1145, on: A, about: R1, count: 1 } }
      - expect: { event: 1069, on: A, about: R1, count: 2 }

  - id: V-40-a-resource-monitor-dies
    cites: [V-40]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }, { name: R2, separateMonitor: true }] }
    steps:
      - fault: { kind: monitorCrash, node: A }
      - expect: { event: 1146, source: ClusSvc, on: A, count: 1 }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - expect: { event: 1069, about: R2, count: 0 }
      - expect: { event: 1146, on: B, count: 0 }

  - id: V-42-there-and-back
    cites: [V-42]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A]
          failback: immediate
          resources: [{ name: R1, threshold: 0 }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { event: 1153, source: ClusSvc, on: B, about: G1 } }
      - expect: { event: 1154, count: 0 }
      - heal: { kind: power, node: A }
      - within: { time: 3m, expect: { event: 1154, on: A, about: G1 } }
      - wait: 10s
      - expect: { event: 1153, about: G1, count: 1 }
      - move: { group: G1, to: B }
      - wait: 10s
      - expect: { event: 1153, about: G1, count: 1 }
      - expect: { event: 1154, about: G1, count: 1 }

  - id: V-43-the-loser-says-why-it-stops
    cites: [V-43]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { event: 1177, source: ClusSvc, on: A } }

  # The IDs of V-44, V-47 and V-48 come from Windows Server 2008, so this case checks only their meaning.
  - id: V-48-a-kerberos-name-fails-until-a-domain-controller-returns
    cites: [V-44, V-47, V-48]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - create: { resource: { name: N1, type: Network Name, dependsOn: [IP1], restart: false }, group: G1 }
      - run: cluster res N1 /priv RequireKerberos=1
      - fault: { kind: domainController }
      - online: { resource: N1 }
      - within: { time: 20s, expect: { resource: N1, state: Failed } }
      - heal: { kind: domainController }
      - wait: 5m
      - online: { resource: N1 }
      - within: { time: 20s, expect: { resource: N1, state: Online } }
      - offline: { resource: N1 }
      - wait: 10s
      - fault: { kind: domainController }
      - online: { resource: N1 }
      - within: { time: 20s, expect: { resource: N1, state: Failed } }

  - id: V-44-the-first-start-of-a-name-needs-a-domain-controller
    cites: [V-44, V-48]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - create: { resource: { name: N1, type: Network Name, dependsOn: [IP1], threshold: 0 }, group: G1 }
      - run: cluster res N1 /priv RequireKerberos=1
      - fault: { kind: domainController }
      - online: { resource: N1 }
      - within: { time: 20s, expect: { event: 1194, source: ClusSvc, on: A, about: N1 } }
      - expect: { event: 1211, on: A, about: N1 }
      - expect: { event: 1207, count: 0 }
      - within: { time: 1m, expect: { resource: N1, state: Failed } }

  - id: V-47-an-object-that-is-there-cannot-be-updated
    cites: [V-47, V-48]
    given:
      nodes: [A]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - offline: { resource: N1 }
      - wait: 5s
      - run: cluster res N1 /priv RequireKerberos=1
      - fault: { kind: domainController }
      - online: { resource: N1 }
      - within: { time: 20s, expect: { event: 1207, source: ClusSvc, on: A, about: N1 } }
      - expect: { event: 1211, on: A, about: N1 }
      - expect: { event: 1194, count: 0 }

  - id: O-7-a-name-taken-off-kerberos-with-its-object-there
    cites: [O-1, O-7]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: I1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [I1] }]
    steps:
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - online: { resource: N1 } # Kerberos was never enabled, so there is no computer object
      - within: { time: 1m, expect: { resource: N1, state: Online } }
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - run: cluster res N1 /priv RequireKerberos=1
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - run: cluster res N1 /priv RequireKerberos=0
      - set: { resource: N1, restart: false }
      - online: { resource: N1 }
      - within: { time: 3m, expect: { resource: N1, state: Failed } }
      - expect: { event: 1207, source: ClusSvc, on: A, about: N1 }
      - run: cluster res N1 /priv RequireKerberos=1
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }

  - id: O-13-a-name-made-again-finds-its-old-object
    cites: [O-13, O-7]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: I1, type: IP Address }] }]
    steps:
      - create: { resource: { name: N1, type: Network Name, dependsOn: [I1] }, group: G1 }
      - run: cluster res N1 /priv RequireKerberos=1
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - delete: { resource: N1 }
      - create: { resource: { name: N1, type: Network Name, dependsOn: [I1], restart: false }, group: G1 }
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Failed } }

  - id: V-45-dns-fails-and-the-name-comes-online-all-the-same
    cites: [V-45]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - fault: { kind: dns }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { event: 1196, source: ClusSvc, on: B, about: N1 } }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }

  - id: V-45-dns-fails-and-was-required
    cites: [V-45]
    given:
      nodes: [A]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
            - { name: N1, type: Network Name, dependsOn: [IP1], requireDns: true }
    steps:
      - fault: { kind: dns }
      - offline: { resource: N1 }
      - wait: 5s
      - online: { resource: N1 }
      - within: { time: 30s, expect: { event: 1196, on: A, about: N1 } }
      - within: { time: 1m, expect: { resource: N1, state: Failed } }
      - expect: { event: 1069, about: N1, on: A }

  - id: V-46-a-group-s-way-off-and-on
    cites: [V-46]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0, possibleOwners: [A] }] }]
    steps:
      - offline: { group: G1 }
      - expect: { event: 1203, source: ClusSvc, on: A, about: G1 }
      - within: { time: 10s, expect: { event: 1204, on: A, about: G1 } }
      - online: { group: G1 }
      - expect: { event: 1200, on: A, about: G1 }
      - within: { time: 10s, expect: { event: 1201, on: A, about: G1 } }
      - expect: { event: 1205, count: 0 }

  - id: V-46-a-move-is-off-here-and-on-there
    cites: [V-46]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - expect: { event: 1203, on: A, about: G1, count: 1 }
      - expect: { event: 1200, on: B, about: G1, count: 1 }
      - expect: { event: 1201, on: B, about: G1, count: 1 }
      - expect: { event: 1204, on: B, about: G1, count: 0 }

  - id: V-46-a-failover-ends-with-1201-on-the-new-node
    cites: [V-46, V-42]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }, { name: R2 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - expect: { event: 1153, on: B, about: G1, count: 1 }
      - expect: { event: 1201, on: B, about: G1, count: 1 }
      - expect: { event: 1204, on: B, about: G1, count: 0 }

  - id: V-46-a-group-that-does-not-come-online
    cites: [V-46]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0, behaviour: { online: fails } }] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { event: 1205, source: ClusSvc, on: A, about: G1 } }
      - expect: { group: G1, state: Failed }

  # Other event sources
  - id: V-50-a-password-that-was-changed-in-the-directory-alone
    cites: [V-50]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: passwordChanged, inDirectoryOnly: true }
      - always: { for: 5m, expect: { node: B, state: Up } }
      - stopService: B
      - within: { time: 20s, expect: { node: B, service: Stopped } }
      - startService: B
      - within: { time: 30s, expect: { event: 7000, source: Service Control Manager, on: B } }
      - never: { for: 5m, expect: { node: B, state: Up } }

  - id: V-53-no-domain-controller-at-the-start
    cites: [V-50, V-53]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - fault: { kind: domainController }
      - startService: B
      - within: { time: 30s, expect: { event: 5719, source: NETLOGON, on: B } }
      - expect: { event: 7013, source: Service Control Manager, on: B }
      - expect: { node: A, state: Up }

  - id: V-51-a-service-that-crashed
    cites: [V-51]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: serviceCrash, node: B }
      - within: { time: 1s, expect: { event: 7031, source: Service Control Manager, on: B, log: System } }
