# yaml-language-server: $schema=../../public/scenario.schema.json
# Polling intervals that resources inherit from their resource type (R-31 to R-33).
certification: [70-223.cluster-service]
cases:
  - id: R-31-resources-without-a-value-follow-their-type
    cites: [R-31, R-33]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: Follows }, { name: Own, looksAlive: 5s }] }]
    steps:
      - run: cluster restype "Generic Application" /prop LooksAlivePollInterval=120000
      - wait: 5m
      - fault: { kind: crash, resource: Follows }
      - always: { for: 30s, expect: { resource: Follows, state: Online } } # it has not been polled yet
      - within: { time: 90s, expect: { event: 1069, about: Follows } }
      - within: { time: 30s, expect: { group: G1, state: Online } }
      - fault: { kind: crash, resource: Own }
      - within: { time: 6s, expect: { event: 1069, about: Own } }

  - id: R-32-a-shorter-interval-of-a-type-finds-sickness-sooner
    cites: [R-32, R-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster resourcetype "Generic Application" /prop IsAlivePollInterval=2000
      - fault: { kind: sick, resource: R1, seenBy: isAlive }
      - within: { time: 3s, expect: { event: 1069, about: R1 } }

  - id: R-31-other-types-keep-their-interval
    cites: [R-31]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster restype "Generic Service" /prop LooksAlivePollInterval=600000
      - fault: { kind: crash, resource: R1 }
      - within: { time: 6s, expect: { event: 1069, about: R1 } }

  - id: R-31-zero-is-no-interval
    cites: [R-31, R-32]
    given: { nodes: [A] }
    steps:
      - refused: { step: { run: cluster restype "IP Address" /prop LooksAlivePollInterval=0 }, code: 87 }
      - refused: { step: { run: cluster restype "IP Address" /prop IsAlivePollInterval=0 }, code: 87 }
      - refused: { step: { run: cluster restype "No Such Type" /prop IsAlivePollInterval=1 }, code: 5078 }

  - id: R-31-what-was-set-of-a-type-survives-the-cluster
    cites: [R-31, N-24]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster restype "Generic Application" /prop LooksAlivePollInterval=120000
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - wait: 10s
      - fault: { kind: crash, resource: R1 }
      - always: { for: 60s, expect: { resource: R1, state: Online } }

  - id: C-5-a-type-that-a-person-named-has-no-library-anywhere
    cites: [C-5]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster restype "Tape Library" /create /dll:tape.dll
      - run: cluster restype "tape library" /prop IsAlivePollInterval=30000
      - refused: { step: { run: cluster restype "Tape Library" /create /dll:other.dll }, code: 5010 }
      - refused: { step: { run: 'cluster res T1 /create /group:G1 /type:"Tape Library"' }, code: 5079 }
      - run: cluster restype "Tape Library" /delete
      - refused: { step: { run: 'cluster res T1 /create /group:G1 /type:"Tape Library"' }, code: 5078 }
      - refused: { step: { run: cluster restype "Generic Application" /delete }, code: 145 }
