# yaml-language-server: $schema=../../public/scenario.schema.json
# Correct and incorrect responses to name, address and NLB failures. Each scenario measures 3 hours for 100 users.
cases:
  - id: F2-36-entering-the-new-mask-in-each-resource-ends-the-outage
    cites: [F2-36, I-4]
    given: &twoNodes { nodes: [A, B], evs: &evs [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - &maskOnB { connection: { node: B, network: public, mask: 255.255.128.0 } }
      - &maskOnA { connection: { node: A, network: public, mask: 255.255.128.0 } }
      - at: 20m
      - &nobodyHasMail { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - &fixCluster { run: 'cluster . res "Cluster IP Address" /priv SubnetMask=255.255.128.0' }
      - &fixServer { run: 'cluster . res "IP (EVS1)" /priv SubnetMask=255.255.128.0' }
      - online: { group: Cluster Group }
      - &online { online: { group: EVS1 } }
      - at: 3h
      - expect: { group: Cluster Group, state: Online }
      - &allHaveMail { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1900, atMost: 2300 }

  - id: F2-36-restarting-and-evicting-nodes-only-delay-the-fix
    cites: [F2-36, I-3]
    given: *twoNodes
    steps:
      - *maskOnB
      - *maskOnA
      - at: 20m
      - reboot: A
      - wait: 15m
      - stopService: B
      - wait: 5m
      - evict: B
      - at: 1h
      - *nobodyHasMail
      - *fixCluster
      - *fixServer
      - online: { group: Cluster Group }
      - *online
      - at: 3h
      - expect: { risk: node }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 5600, atMost: 6600 }

  - id: F2-38-deleting-the-record-restores-access-within-the-ttl
    cites: [F2-38, I-23, I-24]
    given: &foreignRecord
      nodes: [A, B]
      evs: *evs
      longAgo: [{ fault: { kind: foreignRecord, resource: Name (EVS1) } }]
    steps:
      - &offline { offline: { group: EVS1 } }
      - wait: 1m
      - &newAddress { run: 'cluster res "IP (EVS1)" /priv Address=10.1.1.77' }
      - *online
      - at: 20m
      - expect: { group: EVS1, state: Online }
      - expect: { complaint: serverNotFound, about: EVS1 }
      - *nobodyHasMail
      - heal: { kind: foreignRecord, resource: Name (EVS1) }
      - &nameOffline { offline: { resource: Name (EVS1) } }
      - wait: 1m
      - *online
      - at: 45m
      - *allHaveMail
      - at: 3h
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2800, atMost: 3300 }

  - id: F2-38-requiring-dns-registration-fails-the-name
    cites: [F2-38, I-24]
    given: *foreignRecord
    steps:
      - *offline
      - wait: 1m
      - *newAddress
      - *online
      - at: 20m
      - *nameOffline
      - wait: 1m
      - set: { resource: Name (EVS1), requireDns: true }
      - *online
      - at: 3h
      - expect: { resource: Name (EVS1), state: Failed }
      - *nobodyHasMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 16700, atMost: 19300 }

  - id: F2-40-turning-off-the-old-server-ends-the-outage
    cites: [F2-40, I-39]
    given: &oldServer { nodes: [A, B], evs: *evs, longAgo: [{ fault: { kind: oldServer, evs: EVS1 } }] }
    steps:
      - &moveToB { move: { group: EVS1, to: B } }
      - at: 20m
      - *nobodyHasMail
      - heal: { kind: oldServer, evs: EVS1 }
      - *online
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1900, atMost: 2300 }

  - id: F2-40-a-new-address-prolongs-the-outage
    cites: [F2-40, I-40, I-15]
    given: *oldServer
    steps:
      - *moveToB
      - at: 20m
      - *offline
      - wait: 1m
      - *newAddress
      - *online
      - at: 40m
      - expect: { event: 1052 }
      - heal: { kind: oldServer, evs: EVS1 }
      - *online
      # The server is online, but clients still have the old address cached.
      - at: 46m
      - expect: { group: EVS1, state: Online }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 50 }
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 4700, atMost: 5500 }

  - id: F2-41-a-host-header-in-system-manager-survives-a-failover
    cites: [F2-41, I-46]
    given: &externalName { nodes: [A, B], evs: *evs, clients: { owa: 1 }, owaName: mail.corp.example }
    steps:
      - at: 20m
      - expect: { complaint: noWebSite, about: EVS1 }
      - systemManager:
          { do: setProtocolProperties, server: EVS1, protocol: http, hostHeaders: [mail.corp.example] }
      - at: 1h
      - *moveToB
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2000, atMost: 2400 }

  - id: F2-41-a-host-header-in-iis-manager-does-not-last
    cites: [F2-41, I-46]
    given: *externalName
    steps:
      - at: 20m
      - iis: { node: A, hostHeaders: [mail.corp.example] }
      - *allHaveMail
      - at: 1h
      - *moveToB
      - at: 3h
      - expect: { complaint: noWebSite, about: EVS1 }
      - *nobodyHasMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 15300, atMost: 17700 }

  - id: F2-42-clearing-the-ssl-requirement-restores-web-access
    cites: [F2-42, J-36]
    given:
      &frontEnds { nodes: [A, B], evs: *evs, clients: { owa: 1 }, nlb: { hosts: [H1, H2, H3], plug: vlan } }
    steps:
      - fault: { kind: backEndSsl, evs: EVS1 }
      - at: 20m
      - *nobodyHasMail
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, requireSsl: false }
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1800, atMost: 2200 }

  - id: F2-42-forms-based-authentication-on-the-back-end-server-does-not-help
    cites: [F2-42, J-36, J-38]
    given: *frontEnds
    steps:
      - fault: { kind: backEndSsl, evs: EVS1 }
      - at: 20m
      - certificate: A
      - certificate: B
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, formsAuthentication: true }
      - at: 3h
      - expect: { resource: HTTP (EVS1), state: Online }
      - *nobodyHasMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 16700, atMost: 19300 }

  - id: F2-57-a-static-arp-entry-restores-outside-access
    cites: [F2-57, J-7]
    given: &multicast
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 3 }
      nlb: { hosts: [H1, H2], mode: multicast, plug: vlan }
    steps:
      - at: 20m
      - router: addStaticArp
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1300, atMost: 1700 }

  - id: F2-57-switching-to-unicast-invalidates-every-arp-cache
    cites: [F2-57, J-10]
    given: *multicast
    steps:
      - at: 20m
      - nlb: { do: setMode, mode: unicast }
      - wait: 1m
      - expect: { usersWithMail: { evs: EVS1, from: subnet }, atMost: 99 }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1, from: outside }, atMost: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 12600, atMost: 14600 }

  - id: F2-58-a-dedicated-vlan-ends-the-flooding
    cites: [F2-58, J-3]
    given: &unicast
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 3 }
      nlb: { hosts: [H1, H2], plug: switch }
    steps:
      - at: 20m
      - expect: { complaint: slow }
      - nlb: { do: plug, into: vlan }
      - at: 3h
      - expect: { complaint: slow, is: false }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: F2-58-unmasking-the-mac-address-without-a-hub-cuts-off-a-host
    cites: [F2-58, J-4]
    given: *unicast
    steps:
      - at: 20m
      - run:
          line: &unmask 'reg add HKLM\SYSTEM\CurrentControlSet\Services\WLBS\Parameters /v MaskSourceMAC /t REG_DWORD /d 0 /f'
          on: H1
      - run: { line: *unmask, on: H2 }
      - at: 3h
      - expect: { nlbHost: H1, state: Converged }
      - expect: { nlbHost: H2, state: Converged }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 50, atMost: 50 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 7400, atMost: 8600 }

  - id: F2-58-multicast-without-igmp-still-floods-and-cuts-off-outside-users
    cites: [F2-58, J-6, J-7]
    given: *unicast
    steps:
      - at: 20m
      - nlb: { do: setMode, mode: multicast }
      - at: 3h
      - expect: { network: public, flooded: true }
      - expect: { complaint: slow }
      - expect: { usersWithMail: { evs: EVS1, from: outside }, atMost: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 11200, atMost: 13000 }

  - id: F2-60-stopping-the-affected-host-restores-its-users
    cites: [F2-60, J-27]
    given: *frontEnds
    steps:
      - fault: { kind: webHang, node: H1 }
      - at: 20m
      - expect: { nlbHost: H1, state: Converged }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 60, atMost: 70 }
      - run: { line: nlb stop, on: H1 }
      - wait: 10m
      - heal: { kind: webHang, node: H1 }
      - run: { line: nlb start, on: H1 }
      - at: 3h
      - expect: { nlbHost: H1, state: Converged }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 630, atMost: 730 }

  - id: F2-60-restarting-every-front-end-server-affects-all-users
    cites: [F2-60, J-27]
    given: *frontEnds
    steps:
      - fault: { kind: webHang, node: H1 }
      - at: 20m
      - reboot: H1
      - reboot: H2
      - reboot: H3
      - within: { time: 2m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 890, atMost: 1030 }
