# yaml-language-server: $schema=../../public/scenario.schema.json
# Network Load Balancing (B-1 to B-34) and its incompatibilities with server clusters (L-58, L-59).
certification: [70-293.run-balancing]
cases:
  - id: B-1-every-host-filters-and-nobody-hands-out
    cites: [B-1, B-29, B-34]
    given: { nodes: [A, B], nlb: { hosts: [H1, H2] } }
    steps:
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: H2, state: Converged, share: { atLeast: 50, atMost: 50 } }
      # There is no dispatcher, so either host can take over all traffic. The server cluster is unaffected.
      - fault: { kind: power, node: H1 }
      - within: { time: 10s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 1 } } }
      - expect: { nlbHost: H1, state: Unreachable, share: { atMost: 0 } }
      - expect: { node: A, state: Up }
      - heal: { kind: power, node: H1 }
      - within: { time: 15m, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } } }
      - fault: { kind: power, node: H2 }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } } }

  - id: B-2-a-cluster-has-at-most-32-hosts
    cites: [B-2, B-34, L-58]
    given:
      nodes: []
      nlb: { hosts: [{ name: "H{n}", count: 31 }] }
    steps:
      - nlb: { do: addHost, host: H32 }
      - within:
          { time: 10s, expect: { nlbHost: H32, state: Converged, share: { atLeast: 0.031, atMost: 0.032 } } }
      - refused: { step: { nlb: { do: addHost, host: H33, priority: 1 } }, code: nlb.tooManyHosts }

  - id: B-3-a-host-is-given-up-after-five-missed-heartbeats-of-a-second
    cites: [B-3, B-4]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - fault: { kind: cable, node: H1, network: public }
      - always: { for: 4900ms, expect: { nlbHost: H2, state: Converged, share: { atMost: 0.5 } } }
      - within: { time: 200ms, expect: { nlbHost: H2, state: Converging } }

  - id: B-4-four-missed-heartbeats-change-nothing
    cites: [B-4]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - fault: { kind: cable, node: H1, network: public }
      - wait: 4s
      - heal: { kind: cable, node: H1, network: public }
      - always: { for: 30s, expect: { nlbHost: H2, state: Converged, share: { atMost: 0.5 } } }
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } }

  - id: B-8-a-joining-host-makes-the-others-agree-anew
    cites: [B-8]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - nlb: { do: addHost, host: H3 }
      # Existing hosts keep their share of the traffic until convergence completes.
      - expect: { nlbHost: H1, state: Converging, share: { atLeast: 0.5 } }
      - expect: { nlbHost: H3, state: Converging, share: { atMost: 0 } }
      - within: { time: 10s, expect: { nlbHost: H3, state: Converged, share: { atLeast: 0.33 } } }
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.33, atMost: 0.34 } }

  - id: B-8-a-leaving-host-and-new-port-rules-make-them-agree-anew
    cites: [B-8, B-20]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - nlb: { do: setPortRules, portRules: [{ port: 443 }] }
      - expect: { nlbHost: H1, state: Converging }
      - expect: { nlbHost: H2, state: Converging }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged } }
      - nlb: { do: deleteHost, host: H2 }
      - expect: { nlbHost: H1, state: Converging, share: { atMost: 0.5 } }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } } }

  - id: B-9-a-host-with-other-port-rules-is-not-let-in
    cites: [B-9, B-20, B-28a]
    given:
      nodes: [A]
      nlb:
        hosts: [H1, H2, { name: H3, portRules: [{ port: 80 }] }]
        portRules: [{ port: 443 }]
    steps:
      - always: { for: 10m, expect: { nlbHost: H3, state: Misconfigured, share: { atMost: 0 } } }
      - expect: { nlbHost: H1, state: Converging, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: H2, state: Converging, share: { atLeast: 0.5, atMost: 0.5 } }
      # The port rules now match on all hosts, so they can converge.
      - nlb: { do: setPortRules, host: H3, portRules: [{ port: 443 }] }
      - within: { time: 10s, expect: { nlbHost: H3, state: Converged, share: { atLeast: 0.33 } } }
      - expect: { nlbHost: H1, state: Converged, share: { atMost: 0.34 } }

  - id: B-9-rules-that-differ-later-leave-the-load-map-as-it-is
    cites: [B-9, B-20]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - nlb: { do: setPortRules, host: H2, portRules: [{ port: 443 }] }
      - expect: { nlbHost: H2, state: Misconfigured }
      - never: { for: 10m, expect: { nlbHost: H1, state: Converged } }
      - expect: { nlbHost: H1, share: { atLeast: 0.5, atMost: 0.5 } }
      # The cluster converges once the mismatched host is stopped.
      - run: { line: nlb stop, on: H2 }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } } }

  - id: B-10-eight-seconds-from-failure-to-full-service
    cites: [B-10, B-34, J-25]
    given: { nodes: [A], nlb: { hosts: [H1, H2, H3] } }
    steps:
      - fault: { kind: hang, node: H3 }
      - never: { for: 7s, expect: { nlbHost: H1, share: { atLeast: 0.5 } } }
      - within: { time: 1s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } } }
      - expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.5 } }

  - id: B-11-each-host-has-a-priority-of-its-own-from-1-to-32
    cites: [B-11]
    given: { nodes: [A], nlb: { hosts: [H1, { name: H2, priority: 32 }] } }
    steps:
      - refused: { step: { nlb: { do: addHost, host: H3, priority: 1 } }, code: nlb.priorityTaken }
      - refused: { step: { nlb: { do: addHost, host: H3, priority: 0 } }, code: nlb.priorityRange }
      - refused: { step: { nlb: { do: addHost, host: H3, priority: 33 } }, code: nlb.priorityRange }
      - nlb: { do: addHost, host: H3, priority: 2 }
      - within: { time: 10s, expect: { nlbHost: H3, state: Converged } }

  - id: B-18-the-mode-changes-addresses-on-the-wire-and-not-who-answers
    cites: [B-18]
    given: { nodes: [A], nlb: { hosts: [H1, H2], mode: multicast } }
    steps:
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } }
      - run: { line: nlb ip2mac 10.1.0.210, on: H1 }

  - id: B-18-hosts-in-unicast-mode-do-not-hear-each-other
    cites: [B-18, J-5]
    given: { nodes: [A], nlb: { hosts: [H1, H2], mode: unicast } }
    steps:
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } }
      - run: { line: "ping H1", on: H1 }
      - refused: { step: { run: { line: "ping H2", on: H1 } } }
      - refused: { step: { run: { line: "ping H1", on: H2 } } }
      - run: { line: "ping H2", on: A } # other computers can still reach the hosts
      - run: { line: "ping A", on: H1 }
      - nlb: { do: deleteHost, host: H2 } # restores the host's original MAC address
      - run: { line: "ping H2", on: H1 }

  - id: B-18-hosts-in-multicast-mode-hear-each-other
    cites: [B-18]
    given: { nodes: [], nlb: { hosts: [H1, H2], mode: multicast } }
    steps:
      - run: { line: "ping H2", on: H1 }

  - id: B-19-a-host-starts-as-its-initial-state-says
    cites: [B-19]
    given: { nodes: [A], nlb: { hosts: [H1, { name: H2, initialState: stopped, state: started }] } }
    steps:
      - expect: { nlbHost: H2, state: Converged }
      - reboot: H2
      - wait: 15m
      - expect: { node: H2, screen: running }
      - expect: { nlbHost: H2, state: Stopped, share: { atMost: 0 } }
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } }
      - run: { line: nlb start, on: H2 }
      - within: { time: 10s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.5 } } }

  - id: B-19-suspended-is-retained-only-where-that-is-set
    cites: [B-19]
    given:
      nodes: [A]
      nlb:
        hosts:
          - H1
          - { name: H2, state: suspended, retainSuspended: true }
          - { name: H3, state: suspended }
    steps:
      - expect: { nlbHost: H2, state: Suspended }
      - reboot: H2
      - reboot: H3
      - wait: 15m
      - expect: { nlbHost: H2, state: Suspended }
      - expect: { nlbHost: H3, state: Converged, share: { atLeast: 0.5 } }

  - id: B-21-a-web-service-that-hangs-keeps-its-share
    cites: [B-21, F-41, B-33]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      clients: { owa: 1 }
      nlb: { hosts: [H1, H2] }
    steps:
      - fault: { kind: webHang, node: H1 }
      - always: { for: 10m, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } } }
      - expect: { event: 1010, source: W3SVC, on: H1, since: start, count: 1 }
      - expect: { event: 1010, on: H2, since: start, count: 0 }
      # Half of the browser users get no response until an administrator stops the host.
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 500 }
      - run: { line: nlb stop, on: H1 }
      - wait: 5s
      - expect: { nlbHost: H2, share: { atLeast: 1 } }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 505 }
      # Restarting the computer clears the fault.
      - reboot: H1
      - within: { time: 15m, expect: { nlbHost: H1, state: Converged } }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 505 }

  - id: B-33-a-host-that-was-drained-is-missed-by-nobody
    cites: [B-24, B-33, B-29]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      clients: { owa: 1 }
      nlb: { hosts: [H1, H2] }
    steps:
      - run: { line: nlb drainstop, on: H1 }
      - wait: 5m
      - expect: { nlbHost: H1, state: Stopped }
      - reboot: H1
      - within: { time: 15m, expect: { nlbHost: H1, state: Converged } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      # Without drainstop, half of the users are disconnected until the other host takes over.
      - run: { line: nlb stop, on: H1 }
      - wait: 10s
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2, atMost: 3 }

  - id: B-22-query-display-and-the-others-only-look
    cites: [B-22, B-27]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - run: { line: nlb query, on: H1 }
      - run: { line: wlbs display, on: H1 }
      - run: { line: nlb params, on: H1 }
      - run: { line: nlb reload, on: H1 }
      - run: { line: nlb queryport 443, on: H1 }
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } }
      - refused: { step: { run: { line: nlb query, on: A } } }

  - id: B-23-stop-drops-at-once-and-start-takes-part-again
    cites: [B-23, B-22, B-28a]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - run: { line: nlb stop, on: H1 }
      - expect: { nlbHost: H1, state: Stopped, share: { atMost: 0 } }
      # A stop command starts convergence immediately, without waiting for missed heartbeats.
      - expect: { nlbHost: H2, state: Converging }
      - within: { time: 6s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 1 } } }
      - run: { line: nlb start, on: H1 }
      - within: { time: 6s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } } }

  - id: B-24-drainstop-takes-no-new-connections-then-stops
    cites: [B-24, B-33]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - run: { line: nlb drainstop, on: H1 }
      - expect: { nlbHost: H1, state: Draining, share: { atMost: 0 } }
      - within: { time: 6s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 1 } } }
      - expect: { nlbHost: H1, state: Draining }
      - within: { time: 10m, expect: { nlbHost: H1, state: Stopped } }
      # After it is patched and restarted, the host rejoins automatically.
      - reboot: H1
      - within: { time: 15m, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } } }

  - id: B-25-suspended-hears-resume-and-query-alone
    cites: [B-25, B-28a]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - run: { line: nlb suspend, on: H1 }
      - expect: { nlbHost: H1, state: Suspended, share: { atMost: 0 } }
      - refused: { step: { run: { line: nlb start, on: H1 } } }
      - refused: { step: { run: { line: nlb stop, on: H1 } } }
      - refused: { step: { run: { line: nlb drainstop, on: H1 } } }
      - refused: { step: { run: { line: nlb disable 443, on: H1 } } }
      - run: { line: nlb query, on: H1 }
      - run: { line: nlb resume, on: H1 }
      - expect: { nlbHost: H1, state: Stopped }
      - never: { for: 1m, expect: { nlbHost: H1, state: Converged } }
      - run: { line: nlb start, on: H1 }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged } }

  - id: B-26-ports-are-disabled-drained-and-enabled-one-rule-at-a-time
    cites: [B-26]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ port: 80 }, { port: 443 }] } }
    steps:
      - run: { line: nlb disable 443, on: H1 }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged, port: 443, share: { atMost: 0 } } }
      - expect: { nlbHost: H2, port: 443, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 0.5 } }
      - run: { line: nlb enable 443, on: H1 }
      - expect: { nlbHost: H1, port: 443, share: { atLeast: 0.5 } }
      - run: { line: nlb drain all, on: H1 }
      - expect: { nlbHost: H1, port: 80, share: { atMost: 0 } }
      - expect: { nlbHost: H1, port: 443, share: { atMost: 0 } }
      - refused: { step: { run: { line: nlb disable 25, on: H1 } }, code: nlb.noRule }
      - run: { line: nlb enable all, on: H1 }
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 0.5 } }

  - id: B-32-the-second-adapter-carries-no-balancing
    cites: [B-32]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - fault: { kind: cable, node: H1, network: private }
      - always: { for: 1m, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } } }
      - fault: { kind: cable, node: H1, network: public }
      - within: { time: 1s, expect: { nlbHost: H1, state: Unreachable } }

  - id: B-34-hosts-come-and-go-while-the-others-serve
    cites: [B-34, B-10]
    given: { nodes: [A], nlb: { hosts: [H1] } }
    steps:
      - expect: { nlbHost: H1, share: { atLeast: 1 } }
      - nlb: { do: addHost, host: H2 }
      - always: { for: 2900ms, expect: { nlbHost: H1, share: { atLeast: 1 } } }
      - within: { time: 1s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.5 } } }
      - nlb: { do: deleteHost, host: H1 }
      - within: { time: 10s, expect: { nlbHost: H2, state: Converged, share: { atLeast: 1 } } }

  - id: L-58-any-edition-balances
    cites: [L-58, L-1, L-2]
    given: { nodes: [], nlb: { hosts: [H1, H2] }, editions: { H1: standard, H2: web } }
    steps:
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5 } }
      - expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.5 } }

  - id: L-58-hosts-are-on-the-subnet-of-the-cluster
    cites: [L-58]
    given: { nodes: [A], nlb: { hosts: [H1] } }
    steps:
      - refused: { step: { nlb: { do: addHost, host: H2, network: private } }, code: nlb.otherSubnet }
      - nlb: { do: addHost, host: H2 }
      - within: { time: 10s, expect: { nlbHost: H2, state: Converged } }

  - id: L-59-load-balancing-and-cluster-service-are-not-on-one-computer
    cites: [L-59, B-29]
    given: { nodes: [A], nlb: { hosts: [H1] } }
    steps:
      - refused: { step: { nlb: { do: addHost, host: A } }, code: nlb.clusterMember }
      - refused: { step: { add: H1 }, code: nlb.onThisComputer }
      # After it is removed from the NLB cluster, the computer can join the server cluster.
      - nlb: { do: deleteHost, host: H1 }
      - add: H1
      - within: { time: 20m, expect: { node: H1, state: Up } }
      - refused: { step: { nlb: { do: addHost, host: H1 } } }
