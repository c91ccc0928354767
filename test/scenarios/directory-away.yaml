# yaml-language-server: $schema=../../public/scenario.schema.json
# The only domain controller becomes unavailable while Exchange is running (O-47, O-52 to O-59).
certification: [70-284.directory]
cases:
  - id: O-52-a-lone-domain-controller-that-is-away-is-noticed-minute-by-minute
    cites: [O-52, O-53, O-54, O-55, O-56, V-85]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - always: { for: 59s, expect: { event: 2102, on: A, count: 0 } }
      - within: { time: 2s, expect: { event: 2102, source: MSExchangeDSAccess, on: A, log: Application } }
      - expect: { event: 2103, on: A }
      - expect: { event: 9154, source: MSExchangeSA, on: A }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      # Each hour, one in ten users tries to start a new session.
      - within: { time: 4m, expect: { event: 2104, on: A } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1, atMost: 10 }
      - expect: { event: 2114, on: A, count: 0 }
      - within: { time: 11m, expect: { event: 2114, on: A, log: Application } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 60, atMost: 120 }
      # From this point, no new mail is delivered, but existing sessions continue.
      - wait: 45m
      - expect: { group: EVS1, owner: A, state: Online }
      - expect: { event: 2114, on: A, count: 4 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 3000, atMost: 6000 }

  - id: O-58-back-again-it-is-found-and-nobody-restarts-anything
    cites: [O-58, O-47]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 17m
      - heal: { kind: domainController }
      - within: { time: 5m, expect: { event: 2081, source: MSExchangeDSAccess, on: A } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1000 }
      - wait: 2h
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1000 }
      - expect: { event: 2102, on: A, count: 3 }

  - id: O-52-a-short-absence-is-not-felt
    cites: [O-52]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 30s
      - heal: { kind: domainController }
      - wait: 1h
      - expect: { event: 2102, on: A, count: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: O-57-after-ten-hours-everybody-is-out
    cites: [O-57]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 10 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 10h
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 4000 }
      - wait: 100m
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 3900, atMost: 5000 }
      - expect: { group: EVS1, owner: A, state: Online }

  - id: O-59-a-move-makes-an-outage-of-it
    cites: [O-59, F-27]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 5m
      - move: { group: EVS1, to: B }
      - within: { time: 3m, expect: { event: 2114, on: B } }
      - wait: 10m
      - expect: { resource: SA (EVS1), stateNot: Online }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 6000 }

  - id: O-59-a-restart-of-the-attendant-makes-an-outage-of-it
    cites: [O-59]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 5m
      - offline: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - online: { resource: SA (EVS1) }
      - never: { for: 10m, expect: { resource: SA (EVS1), state: Online } }
