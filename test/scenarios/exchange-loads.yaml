# yaml-language-server: $schema=../../public/scenario.schema.json
# Exchange file locations, resource health checks and client capacity per node.
certification: [70-285.availability]
cases:
  - id: E-3-program-files-lie-on-a-local-disk
    cites: [E-3, E-4]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      computers: [C]
    steps:
      - add: C
      - within: { time: 20m, expect: { node: C, state: Up } }
      - refused:
          { step: { setup: { node: C, do: install, path: 'E:\Exchsrvr' } }, code: exchange.pathNotLocal }
      - refused:
          { step: { setup: { node: C, do: install, path: 'Q:\Exchsrvr' } }, code: exchange.pathNotLocal }
      - refused: { step: { setup: { node: C, do: install, path: Exchsrvr } }, code: exchange.pathNotLocal }
      - setup: { node: C, do: install, path: 'C:\Program Files\Exchsrvr' }
      - within: { time: 1h, expect: { node: C, exchange: true } }

  - id: E-44-each-protocol-is-asked-by-itself
    cites: [E-44, E-41, E-42]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      # The port stops responding. After IsAliveTimeout expires, only this protocol resource fails.
      - fault: { kind: hangs, resource: SMTP (EVS1) }
      - always: { for: 170s, expect: { resource: SMTP (EVS1), state: Online } }
      - within: { time: 30s, expect: { resource: SMTP (EVS1), state: Failed } }
      - always: { for: 2m, expect: { resource: IS (EVS1), state: Online } }
      - expect: { resource: HTTP (EVS1), state: Online }
      - expect: { resource: SMTP (EVS1), state: Online, owner: A }

  - id: E-44-the-store-is-asked-and-its-failure-takes-search-along
    cites: [E-44, E-21]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: hangs, resource: IS (EVS1) }
      - always: { for: 170s, expect: { resource: IS (EVS1), state: Online } }
      - within: { time: 30s, expect: { resource: IS (EVS1), state: Failed } }
      - expect: { resource: Search (EVS1), stateNot: Online }
      - expect: { resource: SMTP (EVS1), state: Online }
      - expect: { resource: SA (EVS1), state: Online }

  - id: L-10-an-active-active-node-carries-1900-clients
    cites: [L-8, L-9, L-10]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 1900 }, { name: EVS2, owner: B, users: 1900 }]
    steps:
      - wait: 30m
      - expect: { risk: load, is: false }

  - id: L-10-one-more-is-too-many-for-the-one-that-would-be-left
    cites: [L-8, L-9, L-10]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 1901 }, { name: EVS2, owner: B, users: 10 }]
    steps:
      - wait: 30m
      - expect: { risk: load }

  - id: L-10-the-limit-is-none-of-active-passive
    cites: [L-9, L-10]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 5000 }] }
    steps:
      - wait: 30m
      - expect: { risk: load, is: false }

  - id: L-11-at-the-limit-the-processors-are-at-forty-per-cent
    cites: [L-10, L-11]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 1900 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - wait: 30m
      - expect: { processors: { node: A }, atLeast: 40, atMost: 40 }
      - expect: { processors: { node: B }, atMost: 10 }
      # Processor load on the surviving node does not exceed 80 percent.
      - fault: { kind: power, node: A }
      - wait: 30m
      - expect: { group: EVS1, state: Online, owner: B }
      - expect: { processors: { node: B }, atLeast: 40, atMost: 80 }
