# yaml-language-server: $schema=../../public/scenario.schema.json
# Host headers, and the effect of switches and routers on load-balanced Outlook Web Access.
cases:
  - id: I-45-the-site-responds-only-to-its-network-name
    cites: [I-45, I-46]
    given:
      nodes: [A, B]
      evs: &evs [{ name: EVS1, owner: A, users: 100 }]
      clients: { outlook: 1, owa: 1 }
      owaName: evs1.corp.example
    steps:
      - wait: 5m
      - &nobodyHasOwa { expect: { usersWithMail: { evs: EVS1, by: owa }, atMost: 0 } }
      - expect: { usersWithMail: { evs: EVS1, by: outlook }, atLeast: 100 }
      - expect: { resource: HTTP (EVS1), state: Online }
      - expect: { complaint: noWebSite, about: EVS1 }
      - systemManager:
          { do: setProtocolProperties, server: EVS1, protocol: http, hostHeaders: [mail.corp.example] }
      - wait: 15m
      - *nobodyHasOwa
      - systemManager:
          {
            do: setProtocolProperties,
            server: EVS1,
            protocol: http,
            hostHeaders: [mail.corp.example, EVS1.Corp.Example],
          }
      - &owaReturns { within: { time: 15m, expect: { usersWithMail: { evs: EVS1, by: owa }, atLeast: 100 } } }
      - expect: { complaint: noWebSite, is: false }
      - fault: { kind: power, node: A }
      - wait: 10m
      - &allHaveMail { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: I-46-a-failover-discards-a-change-in-iis-manager
    cites: [I-46]
    given: &externalName
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      owaName: mail.corp.example
    steps:
      - iis: { node: A, hostHeaders: [mail.corp.example] }
      - *allHaveMail
      - move: { group: EVS1, to: B }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: B } }
      - *nobodyHasOwa
      - move: { group: EVS1, to: A }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: A } }
      - *nobodyHasOwa

  - id: I-46-active-directory-restores-a-header-that-was-removed-in-iis-manager
    cites: [I-46]
    given: *externalName
    steps:
      - &addHeader
        systemManager:
          { do: setProtocolProperties, server: EVS1, protocol: http, hostHeaders: [mail.corp.example] }
      - *owaReturns
      - iis: { node: A, hostHeaders: [other.corp.example] }
      - *nobodyHasOwa
      - within: { time: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: I-48-every-back-end-server-needs-the-external-name
    cites: [I-48]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
      clients: { owa: 1 }
      owaName: mail.corp.example
      nlb: { hosts: [H1, H2], plug: vlan }
    steps:
      - *addHeader
      - wait: 15m
      - *allHaveMail
      - expect: { usersWithMail: { evs: EVS2 }, atMost: 0 }
      - expect: { complaint: noWebSite, about: EVS2 }
      - expect: { complaint: noWebSite, about: EVS1, is: false }

  - id: J-3-a-vlan-or-a-hub-contains-unicast-flooding
    cites: [J-1, J-2, J-3]
    given: { nodes: [A, B], evs: *evs, clients: { owa: 1 }, nlb: { hosts: [H1, H2], plug: switch } }
    steps:
      - &isFlooded { expect: { network: public, flooded: true } }
      - expect: { network: private, flooded: false }
      - within: { time: 10m, expect: { complaint: slow } }
      - *allHaveMail
      - nlb: { do: plug, into: hub }
      - wait: 1m
      - &isNotFlooded { expect: { network: public, flooded: false } }
      - expect: { complaint: slow, is: false }
      - nlb: { do: plug, into: switch }
      - wait: 1m
      - *isFlooded
      - nlb: { do: plug, into: vlan }
      - wait: 1m
      - *isNotFlooded
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.4, atMost: 0.6 } }

  - id: J-6-multicast-floods-the-switch-unless-igmp-is-enabled
    cites: [J-6, J-9]
    given: { nodes: [], nlb: { hosts: [H1, H2, H3], mode: multicast } }
    steps:
      - *isFlooded
      - nlb: { do: setMode, mode: igmp }
      - wait: 2m
      - *isNotFlooded
      - expect: { nlbHost: H3, state: Converged }

  - id: J-7-only-the-local-subnet-reaches-a-multicast-cluster
    cites: [J-7]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 3 }
      nlb: { hosts: [H1, H2], mode: multicast, plug: vlan }
    steps:
      - &subnetHasMail { expect: { usersWithMail: { evs: EVS1, from: subnet }, atLeast: 100 } }
      - &outsideHasNoMail { expect: { usersWithMail: { evs: EVS1, from: outside }, atMost: 0 } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 25, atMost: 25 }
      - expect: { nlbHost: H1, state: Converged }
      - router: clearArp
      - wait: 5m
      - *outsideHasNoMail
      - router: addStaticArp
      - within: { time: 1m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      # Clearing the cache removes only dynamic entries.
      - router: clearArp
      - always: { for: 5h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: J-7-igmp-multicast-also-needs-a-static-arp-entry
    cites: [J-7, J-9]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { outlook: 1, owa: 1 }
      usersFrom: { outside: 1 }
      nlb: { hosts: [H1, H2], mode: igmp }
    steps:
      - *nobodyHasOwa
      - expect: { usersWithMail: { evs: EVS1, by: outlook }, atLeast: 100 }
      - router: addStaticArp
      - *owaReturns

  - id: J-10-the-router-caches-the-old-mac-address-longer-than-clients-do
    cites: [J-10]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 1 }
      nlb: { hosts: [H1, H2], mode: multicast, plug: vlan }
    steps:
      - nlb: { do: setMode, mode: unicast }
      - wait: 1m
      - expect: { usersWithMail: { evs: EVS1, from: subnet }, atMost: 99 }
      - wait: 20m
      - *subnetHasMail
      - *outsideHasNoMail
      - at: 245m
      - *allHaveMail

  - id: J-10-clearing-the-arp-cache-restores-access-after-a-mode-change
    cites: [J-10]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { outside: 1 }
      nlb: { hosts: [H1, H2], mode: multicast, plug: vlan }
    steps:
      - nlb: { do: setMode, mode: unicast }
      - wait: 1m
      - *outsideHasNoMail
      - router: clearArp
      - within: { time: 1m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: J-10-a-static-arp-entry-is-wrong-after-a-mode-change
    cites: [J-10, J-7]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 1 }
      nlb: { hosts: [H1, H2], mode: multicast, staticArp: true }
    steps:
      - *allHaveMail
      - nlb: { do: setMode, mode: igmp }
      - wait: 5h
      - *subnetHasMail
      - *outsideHasNoMail
      - router: addStaticArp
      - *owaReturns

  - id: J-10-selecting-the-current-mode-changes-nothing
    cites: [J-10]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 1 }
      nlb: { hosts: [H1, H2], plug: vlan }
    steps:
      - nlb: { do: setMode, mode: unicast }
      - nlb: { do: plug, into: vlan }
      - always: { for: 30m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: J-16-each-side-of-a-partition-converges-separately
    cites: [J-16, J-21]
    given: { nodes: [], nlb: { hosts: [H1, H2, H3] } }
    steps:
      - fault: &trunk { kind: cut, network: public, between: [[H1], [H2, H3]] }
      - wait: 20s
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 1 } }
      - expect: { nlbHost: H2, state: Converged, share: { atLeast: 0.4, atMost: 0.6 } }
      - expect: { event: 29, source: WLBS, on: H2 }
      - expect: { event: 18, source: WLBS, count: 0 }
      - heal: *trunk
      - wait: 20s
      - expect: { event: 18, source: WLBS }
      - expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.3, atMost: 0.4 } }

  - id: J-26-clients-of-a-failed-host-wait-a-few-seconds
    cites: [J-26]
    given: &twoFrontEnds
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      nlb: { hosts: [H1, H2], plug: vlan }
    steps:
      - fault: { kind: power, node: H1 }
      - always: { for: 4s, expect: { usersWithMail: { evs: EVS1 }, atLeast: 50, atMost: 50 } }
      - within: { time: 6s, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: J-36-a-back-end-server-that-requires-ssl-rejects-the-front-end-servers
    cites: [J-36, J-37]
    given: *twoFrontEnds
    steps:
      - certificate: A
      - fault: { kind: backEndSsl, evs: EVS1 }
      - always: { for: 10m, expect: { resource: HTTP (EVS1), state: Online } }
      - *nobodyHasOwa
      - expect: { event: 1805 }
      - heal: { kind: backEndSsl, evs: EVS1 }
      - *owaReturns

  - id: J-38-forms-based-authentication-on-the-back-end-server-breaks-web-access
    cites: [J-38]
    given: *twoFrontEnds
    steps:
      - certificate: A
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, formsAuthentication: true }
      - wait: 5m
      - *nobodyHasOwa
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, formsAuthentication: false }
      - *owaReturns

  - id: F2-61-stopping-every-host-does-not-admit-a-mismatched-host
    cites: [F2-61, J-25]
    given:
      nodes: [A, B]
      evs: *evs
      clients: { owa: 1 }
      nlb:
        hosts: [H1, H2, { name: H3, state: stopped, portRules: [{ port: 443 }] }]
        portRules: &webRule [{ ports: 80-443 }]
        plug: vlan
    steps:
      - run: { line: nlb start, on: H3 }
      - never: { for: 5m, expect: { nlbHost: H3, state: Converged } }
      - *allHaveMail
      - nlb: { do: control, host: H1, action: stop }
      - nlb: { do: control, host: H2, action: stop }
      - nlb: { do: control, host: H3, action: stop }
      - wait: 1m
      - *nobodyHasOwa
      - nlb: { do: control, host: H1, action: start }
      - nlb: { do: control, host: H2, action: start }
      - wait: 1m
      - nlb: { do: control, host: H3, action: start }
      - never: { for: 5m, expect: { nlbHost: H3, state: Converged } }
      - nlb: { do: setPortRules, host: H3, portRules: *webRule }
      - within: { time: 1m, expect: { nlbHost: H3, state: Converged } }

  - id: J-33-a-forms-logon-needs-affinity
    cites: [J-33]
    given:
      nodes: [A, B]
      clients: { owa: 1 }
      evs: [{ name: EVS1, owner: A, users: 100 }]
      nlb: { hosts: [H1, H2], portRules: [{ port: 443, protocol: tcp, affinity: none }] }
    steps:
      - never: { for: 5m, expect: { complaint: passwordPrompt } }
      - &formsOnH1
        systemManager: { do: setProtocolProperties, server: H1, protocol: http, formsAuthentication: true }
      - &formsOnH2
        systemManager: { do: setProtocolProperties, server: H2, protocol: http, formsAuthentication: true }
      - within: { time: 5m, expect: { complaint: passwordPrompt } }
      # One host receives every connection.
      - run: { line: nlb stop, on: H2 }
      - within: { time: 1m, expect: { complaint: passwordPrompt, is: false } }

  - id: J-33-single-affinity-keeps-a-forms-logon
    cites: [J-33, J-37]
    given:
      nodes: [A, B]
      clients: { owa: 1 }
      evs: [{ name: EVS1, owner: A, users: 100 }]
      nlb: { hosts: [H1, H2], portRules: [{ port: 443, protocol: tcp, affinity: single }] }
    steps:
      - *formsOnH1
      - *formsOnH2
      - never: { for: 10m, expect: { complaint: passwordPrompt } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - refused:
          step: { systemManager: { do: setProtocolProperties, server: H1, protocol: http, requireSsl: true } }
          code: protocol.frontEndSetting
