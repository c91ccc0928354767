# yaml-language-server: $schema=../../public/scenario.schema.json
# GOexchange maintenance of one Exchange Virtual Server from one node.
cases:
  - id: X-4-scenario-1-each-node-sees-one-virtual-server
    cites: [X-1, X-3, X-4, GX-46]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - refused:
          {
            step: { install: { node: A, software: goexchange, evs: EVS2 } },
            code: goexchange.serverElsewhere,
          }
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - install: { node: B, software: goexchange }
      - refused: { step: { goexchange: { do: run, node: B, job: Monthly } }, code: goexchange.jobUnknown }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - always: { for: 9h, expect: { usersWithMail: { evs: EVS2 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: Completed }
      - goexchange: { do: createJob, node: B, job: Monthly }
      - goexchange: { do: run, node: B, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS2 }, atMost: 0 } }
      - always: { for: 9h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { goexchange: { node: B }, result: Completed }

  - id: X-5-scenario-2-the-virtual-server-that-fails-over-is-ignored
    cites: [X-1, X-5, X-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - fault: { kind: power, node: B }
      - within: { time: 15m, expect: { group: EVS2, state: Online, owner: A } }
      - refused:
          {
            step: { goexchange: { do: createJob, node: A, job: Other, store: Mailbox Store (EVS2) } },
            code: store.unknown,
          }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - always: { for: 9h, expect: { usersWithMail: { evs: EVS2 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: Completed }

  - id: X-5-scenario-2-who-installs-after-the-failover-has-to-choose
    cites: [X-5, X-6, GX-43]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 15m, expect: { group: EVS2, state: Online, owner: A } }
      - refused: { step: { install: { node: A, software: goexchange } }, code: goexchange.chooseServer }
      - install: { node: A, software: goexchange, evs: EVS2 }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS2 }, atMost: 0 } }
      - always: { for: 9h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: Completed }

  - id: GX-43-the-choice-holds-until-it-is-licensed-anew
    cites: [GX-43]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - move: { group: EVS2, to: A }
      - within: { time: 15m, expect: { group: EVS2, state: Online, owner: A } }
      - install: { node: A, software: goexchange, evs: EVS2 }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 5m, expect: { goexchange: { node: A }, result: BrokenOff } }
      - goexchange: { do: createJob, node: A, job: Second }
      - goexchange: { do: run, node: A, job: Second }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS2 }, atMost: 0 } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - refused: { step: { install: { node: A, software: goexchange, evs: EVS1 } }, code: goexchange.busy }

  - id: GX-44-a-passive-node-has-nothing-to-offer
    cites: [GX-44, GX-45, GX-2]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - refused: { step: { install: { node: B, software: goexchange } }, code: goexchange.noServerHere }
      - move: { group: EVS1, to: B }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: B } }
      - refused:
          { step: { goexchange: { do: createJob, node: B, job: Monthly } }, code: goexchange.notInstalled }
      - install: { node: B, software: goexchange }
      - goexchange: { do: createJob, node: B, job: Monthly }
      - goexchange: { do: run, node: B, job: Monthly }
      - within: { time: 9h, expect: { goexchange: { node: B }, result: Completed } }

  - id: GX-17-a-store-of-20-gb-takes-the-night
    cites: [GX-17, GX-6, GX-28, GX-30, GX-32, GX-49]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 50GB, atMost: 50GB } }
      - goexchange: { do: plan, node: A, job: Monthly, clock: "22:00" }
      - always: { for: 13h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - always: { for: 3h, expect: { group: EVS1, state: Online, owner: A } }
      - always: { for: 4h, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - expect: { goexchange: { node: A }, result: Running }
      - within: { time: 1h, expect: { goexchange: { node: A }, result: Completed } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 51GB, atMost: 60GB } }
      - always: { for: 3d, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: GX-30-a-small-store-is-done-sooner
    cites: [GX-30]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - always: { for: 30m, expect: { goexchange: { node: A }, result: Running } }
      - within: { time: 30m, expect: { goexchange: { node: A }, result: Completed } }

  - id: GX-35-users-of-other-stores-work-on
    cites: [GX-5, GX-35]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storageGroups: 2 }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly, storageGroup: Second Storage Group }
      - goexchange: { do: run, node: A, job: Monthly }
      - wait: 1h
      - expect: { usersWithMail: { evs: EVS1, storageGroup: Second Storage Group }, atMost: 0 }
      - expect: { usersWithMail: { evs: EVS1, storageGroup: First Storage Group }, atLeast: 100 }
      - expect: { usersWithMail: { evs: EVS1, by: outlook }, atLeast: 50, atMost: 50 }

  - id: GX-18-error-correction-needs-no-room-and-makes-none
    cites: [GX-18]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, free: 5GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly, script: errorCorrection }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - within: { time: 4h, expect: { goexchange: { node: A }, result: Completed } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 5GB, atMost: 5GB } }

  - id: GX-19-the-script-for-the-mta-leaves-the-stores-mounted
    cites: [GX-19]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly, script: mta }
      - goexchange: { do: run, node: A, job: Monthly }
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: Completed }

  - id: GX-20-even-a-report-takes-the-mail-away
    cites: [GX-20]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly, script: report }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - within: { time: 3h, expect: { goexchange: { node: A }, result: Completed } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 50GB, atMost: 50GB } }

  - id: GX-26-without-room-nothing-is-touched
    cites: [GX-26, D-78]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 20GB, free: 21GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: NoRoom }

  - id: GX-26-a-tenth-more-than-the-store-is-room-enough
    cites: [GX-26, D-78]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 20GB, free: 22GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 9h, expect: { goexchange: { node: A }, result: Completed } }

  - id: GX-28-nobody-else-gets-at-the-store-until-the-job-is-stopped
    cites: [GX-28]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - wait: 1h
      - refused: { step: { systemManager: { do: mountStore, server: EVS1 } }, code: store.inMaintenance }
      - refused:
          {
            step: { systemManager: { do: setStorePath, server: EVS1, database: 'E:\New\a.edb' } },
            code: store.inMaintenance,
          }
      - refused: { step: { goexchange: { do: run, node: A, job: Monthly } }, code: goexchange.busy }
      - goexchange: { do: stop, node: A, job: Monthly }
      - expect: { goexchange: { node: A }, result: BrokenOff }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: GX-32-a-store-that-was-dismounted-stays-so
    cites: [GX-27, GX-32]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 9h, expect: { goexchange: { node: A }, result: Completed } }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }

  - id: GX-6-the-run-time-limit-cancels-a-job
    cites: [GX-6]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: plan, node: A, job: Monthly, clock: "22:00", endsAt: "02:00" }
      - clock: "01:59"
      - expect: { goexchange: { node: A }, result: Running }
      - within: { time: 1m, expect: { goexchange: { node: A }, result: BrokenOff } }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 50GB, atMost: 50GB } }

  - id: GX-6-a-missed-start-waits-for-the-next-cycle
    cites: [GX-6]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: plan, node: A, job: Monthly, clock: "10:00", every: day }
      - fault: { kind: power, node: A }
      - clock: "11:00"
      - powerOn: A
      - within: { time: 15m, expect: { node: A, state: Up } }
      - move: { group: EVS1, to: A }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - never: { for: 22h, expect: { goexchange: { node: A } } }
      - within: { time: 1h, expect: { goexchange: { node: A, run: 1 }, result: Running } }

  - id: GX-47-month-after-month-the-virtual-server-is-not-there
    cites: [GX-47, X-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: plan, node: A, job: Monthly, clock: "22:00", every: month }
      - move: { group: EVS1, to: B }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: B } }
      - move: { group: EVS2, to: A }
      - within: { time: 15m, expect: { group: EVS2, state: Online, owner: A } }
      - always: { for: 33d, expect: { usersWithMail: {}, atLeast: 100 } }
      - expect: { goexchange: { node: A, run: 1 }, result: EvsNotHere }
      - expect: { goexchange: { node: A, run: 2 }, result: EvsNotHere }
      - move: { group: EVS1, to: A }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - within: { time: 31d, expect: { goexchange: { node: A, run: 3 }, result: Completed } }

  - id: GX-48-a-move-in-the-defragmentation-leaves-half-a-file
    cites: [GX-48, D-83]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - wait: 4h
      - move: { group: EVS1, to: B }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { goexchange: { node: A }, result: BrokenOff }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 35GB, atMost: 45GB } }
      - move: { group: EVS1, to: A }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 9h, expect: { goexchange: { node: A }, result: Completed } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 51GB, atMost: 60GB } }

  - id: GX-48-a-dead-node-takes-its-run-along
    cites: [GX-48]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - wait: 4h
      - fault: { kind: power, node: A }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { goexchange: { node: A }, result: BrokenOff }
      - always: { for: 9h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: GX-50-too-many-mailboxes-suspend-the-jobs
    cites: [GX-50]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange, mailboxes: 499 }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: run, node: A, job: Monthly }
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { goexchange: { node: A }, result: NoLicence }
      - install: { node: A, software: goexchange, mailboxes: 500 }
      - goexchange: { do: run, node: A, job: Monthly }
      - within: { time: 9h, expect: { goexchange: { node: A }, result: Completed } }

  - id: GX-2-plans-go-with-the-program
    cites: [GX-2]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - goexchange: { do: plan, node: A, job: Monthly, clock: "22:00", every: day }
      - uninstall: { node: A, software: goexchange }
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Monthly }
      - always: { for: 2d, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: GX-26-each-virtual-server-has-its-own-room
    cites: [GX-26, GX-46]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: Files, resources: [{ name: Share, type: Physical Disk }] }]
      evs: [{ name: EVS1, owner: A, users: 50 }, { name: EVS2, owner: B, storeSize: 100GB }]
      longAgo:
        - install: { node: A, software: goexchange }
        - install: { node: B, software: goexchange }
        - goexchange: { do: createJob, node: A }
        - goexchange: { do: createJob, node: B }
    steps:
      - expect:
          {
            volume: { resource: Disk (EVS2) },
            free: { atLeast: 50GB, atMost: 50GB },
            size: { atLeast: 150GB },
          }
      - goexchange: { do: run, node: A }
      - goexchange: { do: run, node: B }
      - wait: 7h
      - expect: { goexchange: { node: A }, result: Running }
      - expect: { goexchange: { node: B }, result: NoRoom }

  - id: GX-6-a-weekly-job-runs-every-seven-days
    cites: [GX-6, GX-17]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A, job: Weekly, script: preventive }
      - goexchange: { do: plan, node: A, job: Weekly, clock: "22:00", every: week }
      - wait: 1d
      - expect: { goexchange: { node: A, run: 1 }, result: Completed }
      - never: { for: 6d, expect: { goexchange: { node: A, run: 2 } } }
      - within: { time: 1d, expect: { goexchange: { node: A, run: 2 }, result: Completed } }
