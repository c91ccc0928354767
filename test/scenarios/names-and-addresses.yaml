# yaml-language-server: $schema=../../public/scenario.schema.json
# Address changes, DNS and WINS records, and conflicts with other computers.
cases:
  - id: I-15-clients-follow-a-new-address-within-the-ttl
    cites: [I-14, I-15, I-21]
    given: &twoNodes { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - &addressOffline { offline: { resource: IP (EVS1) } }
      - &isAddressOffline { within: { time: 3m, expect: { resource: IP (EVS1), state: Offline } } }
      - expect: { resource: SA (EVS1), state: Offline }
      - &newAddress { run: 'cluster res "IP (EVS1)" /priv Address=10.1.1.77' }
      - &online { online: { group: EVS1 } }
      - &isOnline { within: { time: 4m, expect: { group: EVS1, state: Online } } }
      - run: nslookup EVS1 | find "10.1.1.77"
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 20 }
      - wait: 9m
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 40, atMost: 65 }
      - expect: { complaint: serverNotFound, about: EVS1 }
      - wait: 12m
      - &allHaveMail { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { complaint: serverNotFound, about: EVS1, is: false }

  - id: I-15-a-failover-does-not-restart-the-ttl
    cites: [I-15]
    given: *twoNodes
    steps:
      - *addressOffline
      - *isAddressOffline
      - *newAddress
      - *online
      - wait: 10m
      - move: { group: EVS1, to: B }
      - wait: 13m
      - *allHaveMail

  - id: I-15-changing-the-address-back-strands-only-the-clients-that-followed
    cites: [I-15]
    given: *twoNodes
    steps:
      - *addressOffline
      - *isAddressOffline
      - *newAddress
      - *online
      - wait: 2m
      - *addressOffline
      - *isAddressOffline
      - run: 'cluster res "IP (EVS1)" /priv Address=10.1.1.1'
      - *online
      - *isOnline
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 70 }
      - wait: 20m
      - *allHaveMail

  - id: I-21-a-name-corrects-its-own-record-when-it-comes-online
    cites: [I-21, I-15]
    given: *twoNodes
    steps:
      - fault: { kind: staleRecord, resource: Name (EVS1) }
      - always: { for: 25m, expect: { group: EVS1, state: Online, owner: A } }
      - &nobodyHasMail { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - expect: { complaint: serverNotFound, about: EVS1 }
      - move: { group: EVS1, to: B }
      - wait: 25m
      - *allHaveMail

  - id: I-21-a-name-refreshes-its-record-daily
    cites: [I-21]
    given: *twoNodes
    steps:
      - fault: { kind: staleRecord, resource: Name (EVS1) }
      - wait: 1h
      - *nobodyHasMail
      - wait: 24h
      - *allHaveMail

  - id: I-21-a-stale-record-affects-only-its-own-server
    cites: [I-21]
    given: &threeNodes
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - fault: { kind: staleRecord, resource: Name (EVS2) }
      - always: { for: 30m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { complaint: serverNotFound, about: EVS2 }
      - expect: { complaint: serverNotFound, about: EVS1, is: false }
      - heal: { kind: staleRecord, resource: Name (EVS2) }
      - offline: { resource: Name (EVS2) }
      - wait: 2m
      - online: { group: EVS2 }
      - within: { time: 25m, expect: { usersWithMail: { evs: EVS2 }, atLeast: 100 } }

  - id: I-23-a-foreign-record-works-while-the-address-is-unchanged
    cites: [I-22, I-23]
    given: *twoNodes
    steps:
      - &foreignRecord { fault: { kind: foreignRecord, resource: Name (EVS1) } }
      - move: { group: EVS1, to: B }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 1196, on: B }
      - run: 'cluster res "Name (EVS1)" /priv | find "StatusDNS" | find "9005"'
      - always: { for: 2h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: I-24-deleting-the-record-lets-a-name-that-requires-dns-start
    cites: [I-22, I-24]
    given: *twoNodes
    steps:
      - *foreignRecord
      - offline: { resource: Name (EVS1) }
      - wait: 2m
      - set: { resource: Name (EVS1), requireDns: true }
      - *online
      - never: { for: 20m, expect: { resource: Name (EVS1), state: Online } }
      - heal: { kind: foreignRecord, resource: Name (EVS1) }
      - *online
      - *isOnline
      - within: { time: 21m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: I-25-scavenging-removes-a-record-that-cannot-be-refreshed
    cites: [I-25, I-22]
    given: *twoNodes
    steps:
      - *foreignRecord
      - wait: 13d
      - *allHaveMail
      - within: { time: 2d, expect: { complaint: serverNotFound, about: EVS1 } }
      - expect: { group: EVS1, state: Online }

  - id: I-27-a-dns-outage-is-harmless-until-a-failover
    cites: [I-27, O-59]
    given: *twoNodes
    steps:
      - fault: { kind: dnsServer }
      - always: { for: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 90 } }
      - fault: { kind: power, node: A }
      - wait: 1m
      - never: { for: 20m, expect: { resource: SA (EVS1), state: Online } }
      - heal: { kind: dnsServer }
      - *online
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - within: { time: 21m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: I-32-a-static-wins-entry-fails-the-name-on-all-three-nodes
    cites: [I-32, F2-39]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: { kind: staticWins, resource: Name (EVS1) } }]
    steps:
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - move: { group: EVS1, to: B }
      - wait: 1m
      - never: { for: 20m, expect: { resource: Name (EVS1), state: Online } }
      - expect: { event: 1069, about: Name (EVS1), on: B }
      - expect: { event: 1069, about: Name (EVS1), on: C }
      - expect: { group: Cluster Group, state: Online }
      - heal: { kind: staticWins, resource: Name (EVS1) }
      - *online
      - *isOnline
      - *allHaveMail

  - id: I-35-without-netbios-a-name-needs-dns
    cites: [I-35, V-18]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - offline: { group: G1 }
      - wait: 30s
      - run: cluster res IP1 /priv EnableNetBIOS=0
      - online: { group: G1 }
      - within: { time: 30s, expect: { group: G1, state: Online } }
      - offline: { group: G1 }
      - wait: 30s
      - fault: { kind: dnsServer }
      - online: { group: G1 }
      - never: { for: 5m, expect: { resource: N1, state: Online } }
      - expect: { event: 1051 }

  - id: I-39-the-old-server-wins-at-the-next-failover
    cites: [I-39, I-41]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [&oldServer { fault: { kind: oldServer, evs: EVS1 } }]
    steps:
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { event: 1049, on: B } }
      - never: { for: 15m, expect: { resource: IP (EVS1), state: Online } }
      - offline: { group: EVS1 }
      - wait: 1m
      - run: { line: ping 10.1.1.1, on: B }
      - run: { line: arp -a | find "10.1.1.1 ", on: B }
      - run: { line: nbtstat -A 10.1.1.1 | find "EVS1", on: B }
      - &oldServerOff { heal: { kind: oldServer, evs: EVS1 } }
      - refused: { step: { run: { line: ping 10.1.1.1, on: B } } }
      - *online
      - *isOnline
      - *allHaveMail

  - id: I-39-turning-the-old-server-off-in-time-prevents-the-outage
    cites: [I-39]
    given: *twoNodes
    steps:
      - *oldServer
      - wait: 1h
      - *oldServerOff
      - move: { group: EVS1, to: B }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 1049, count: 0 }

  - id: I-39-a-night-failback-exposes-the-conflict
    cites: [I-39]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, preferredOwners: [A, B], failback: { from: 22, to: 4 } }]
    steps:
      - reboot: A
      - wait: 15m
      - expect: { group: EVS1, state: Online, owner: B }
      - *oldServer
      - clock: "21:55"
      - *allHaveMail
      - clock: "04:30"
      - expect: { event: 1049 }
      - *nobodyHasMail

  - id: I-39-restarting-the-store-does-not-release-the-address
    cites: [I-39]
    given: *twoNodes
    steps:
      - *oldServer
      - fail: IS (EVS1)
      - wait: 5m
      - expect: { group: EVS1, state: Online, owner: A }
      - *allHaveMail

  - id: I-40-a-new-address-does-not-resolve-the-name-conflict
    cites: [I-40]
    given: *twoNodes
    steps:
      - *oldServer
      - *addressOffline
      - *isAddressOffline
      - *newAddress
      - *online
      - within: { time: 1m, expect: { resource: IP (EVS1), state: Online } }
      - never: { for: 10m, expect: { resource: Name (EVS1), state: Online } }
      - expect: { event: 1052 }

  - id: F2-44-a-renamed-server-starts-only-under-its-original-name
    cites: [F2-44, I-42]
    given: *twoNodes
    steps:
      - offline: { group: EVS1 }
      - wait: 2m
      - run: 'cluster res "Name (EVS1)" /priv Name=MAIL01'
      - *online
      - never: { for: 20m, expect: { resource: SA (EVS1), state: Online } }
      - expect: { event: 9149 }
      - offline: { group: EVS1 }
      - wait: 2m
      - run: 'cluster res "Name (EVS1)" /priv Name=EVS1'
      - *online
      - *isOnline
      - within: { time: 21m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: F2-37-choosing-the-new-network-excludes-the-other-node
    cites: [F2-37, I-5]
    given: *twoNodes
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - offline: { group: EVS1 }
      - wait: 2m
      - run: 'cluster res "IP (EVS1)" /priv SubnetMask=255.255.128.0 Network="public (1)"'
      - *online
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - fault: { kind: power, node: A }
      - wait: 20m
      - *nobodyHasMail

  - id: F2-37-equal-masks-let-the-group-move-back
    cites: [F2-37, I-5]
    given: *twoNodes
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - connection: { node: A, network: public, mask: 255.255.0.0 }
      - wait: 1m
      - move: { group: EVS1, to: A }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: A } }
      - *allHaveMail

  - id: E-22-a-second-name-without-dependents-does-not-interrupt-mail
    cites: [E-22]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - create: { resource: { name: IP2, type: IP Address }, group: EVS1 }
      - create: { resource: { name: POST, type: Network Name, dependsOn: [IP2] }, group: EVS1 }
      - always: { for: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { resource: POST, state: Offline }
      - offline: { resource: Name (EVS1) }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
