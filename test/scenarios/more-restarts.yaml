# yaml-language-server: $schema=../../public/scenario.schema.json
# Restart policies and pending timeouts (R-17 to R-19, R-39 to R-51).
certification: [70-223.cluster-service]
cases:
  - id: R-17-the-count-is-the-resources-own
    cites: [R-17, R-22, R-40]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: Base }, { name: Top, dependsOn: [Base] }] }]
    steps:
      - fail: Base
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: Base
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: Base
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: Top # being taken offline three times did not count as failing
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: Base
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: R-19-one-last-attempt-after-the-retry-period
    cites: [R-19, R-42]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, threshold: 0, affectGroup: false, retryPeriod: 20m }]
    steps:
      - fail: R1
      - always: { for: 1199s, expect: { resource: R1, state: Failed, owner: A } }
      - within: { time: 10s, expect: { resource: R1, state: Online, owner: A } }

  - id: R-19-the-attempt-is-the-last
    cites: [R-19]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1, threshold: 0, affectGroup: false, retryPeriod: 20m, behaviour: { online: fails } }
    steps:
      - fail: R1
      - always: { for: 1199s, expect: { resource: R1, state: Failed } }
      - within: { time: 2s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 10s, expect: { resource: R1, state: Failed } }
      - always: { for: 3h, expect: { resource: R1, state: Failed, owner: A } }

  - id: R-39-restart-without-the-group
    cites: [R-39, R-40, R-48]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, affectGroup: false }, { name: R2 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - always: { for: 30m, expect: { resource: R1, state: Failed, owner: A } }
      - expect: { resource: R2, state: Online, owner: A }

  - id: R-41-the-window-of-fifteen-minutes-slides
    cites: [R-41, R-49, R-30]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - at: 7m
      - fail: R1
      - at: 14m
      - fail: R1
      - at: 15m
      - wait: 1s # the first failure is now outside the restart period
      - fail: R1
      - always: { for: 50s, expect: { resource: R1, owner: A } }
      - expect: { group: G1, owner: A, state: Online }
      - at: 16m
      - fail: R1 # the fourth failure since minute 7
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-41-just-inside-of-the-period
    cites: [R-41, R-30]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - at: 5m
      - fail: R1
      - at: 10m
      - fail: R1
      - at: 899s
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-42-by-default-nothing-is-tried-again
    cites: [R-42, R-50]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0, affectGroup: false }] }]
    steps:
      - fail: R1
      - always: { for: 12h, expect: { resource: R1, state: Failed, owner: A } }
      - run: 'cluster res "R1" /online'
      - within: { time: 10s, expect: { resource: R1, state: Online } }

  - id: R-43-a-shorter-pending-timeout
    cites: [R-43]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, restart: false, behaviour: { onlineAfter: 10m } }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - set: { resource: R1, pendingTimeout: 30s }
      - online: { resource: R1 }
      - always: { for: 29s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Failed } }
      - run: 'cluster res "R1" /prop PendingTimeout=700000'
      - online: { resource: R1 }
      - wait: 11m
      - expect: { resource: R1, state: Online }

  - id: R-44-a-monitor-of-its-own
    cites: [R-44, R-54]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: Shared }, { name: Alone, separateMonitor: true }] }
        - { name: G2, owner: A, resources: [{ name: Too }] }
        - { name: G3, owner: B, resources: [{ name: Elsewhere }] }
    steps:
      - fault: { kind: monitorCrash, node: A }
      - expect: { event: 1146, source: ClusSvc, on: A, count: 1 }
      - expect: { event: 1069, about: Shared, count: 1 }
      - expect: { event: 1069, about: Too, count: 1 }
      - always: { for: 1m, expect: { resource: Alone, state: Online } }
      - expect: { event: 1069, about: Elsewhere, count: 0 }
      - expect: { group: G1, owner: A, state: Online }
      - expect: { group: G2, owner: A, state: Online }

  - id: R-45-what-was-never-brought-online-stays-offline
    cites: [R-45, G-11]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - create: { group: { name: G1, resources: [{ name: R1 }] } }
      - expect: { group: G1, state: Offline }
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }
      - always: { for: 5m, expect: { resource: R1, state: Offline } }

  - id: R-47-who-keeps-reporting-may-stay-pending
    cites: [R-47]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, behaviour: { onlineAfter: 10m, reportsEvery: 120s } }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - always: { for: 599s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Online } }

  - id: R-47-reports-too-far-apart
    cites: [R-47, R-12]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, restart: false, behaviour: { onlineAfter: 10m, reportsEvery: 200s } }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - always: { for: 179s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Failed } }

  - id: R-47-a-stop-may-report-as-well
    cites: [R-47, R-15]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, behaviour: { offlineAfter: 10m, reportsEvery: 60s } }]
    steps:
      - offline: { resource: R1 }
      - always: { for: 599s, expect: { resource: R1, state: Offline Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Offline } }
      - expect: { event: 1145, since: start, count: 0 }

  - id: R-48-the-name-fails-the-address-stays
    cites: [R-48, R-22, R-50]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
            - { name: NN1, type: Network Name, dependsOn: [IP1], threshold: 0, affectGroup: false }
            - { name: App, dependsOn: [NN1] }
    steps:
      - fail: NN1
      - within: { time: 10s, expect: { resource: App, state: Offline } }
      - always: { for: 10m, expect: { resource: NN1, state: Failed, owner: A } }
      - expect: { resource: IP1, state: Online, owner: A }
      - expect: { resource: App, state: Offline }

  - id: R-49-a-period-of-a-minute
    cites: [R-49, R-41]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 2, period: 60s }] }]
    steps:
      - fail: R1
      - at: 30s
      - fail: R1
      - at: 61s # one earlier failure is within the period
      - fail: R1
      - at: 91s # again, one earlier failure is within the period
      - fail: R1
      - always: { for: 20s, expect: { resource: R1, owner: A } }
      - expect: { group: G1, owner: A, state: Online }
      - at: 112s # the failures at 61, 91 and 112 s are all within the period
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
