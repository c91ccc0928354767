# The waits allow time to find out who is affected and to work in the consoles.
steps:
  # Exchange System Manager stores host headers in Active Directory (I-46).
  - for: new-name
    name: repair
    wait: 7m
    do: { type: setProtocolProperties, node: NODE1, server: EVS1, protocol: http, hostHeaders: [mail.corp.example, webmail.corp.example] }

  # Front-end servers connect to the back-end server only over HTTP (J-36).
  - for: back-end-ssl
    name: repair
    wait: 7m
    do: { type: setProtocolProperties, node: NODE1, server: EVS1, protocol: http, requireSsl: false }

  # Neither change affects the cluster's MAC address, so no user is interrupted (J-3, J-7).
  - { for: multicast, name: repair, wait: 7m, do: { type: changeRouterArp, action: addStaticArp } }
  - { for: flooding, name: repair, wait: 7m, do: { type: plugNlbHosts, into: vlan } }

  # Stop the unresponsive host so that NLB converges without it, repair it, and start it again (J-27).
  - { for: web-hangs, name: host, wait: 7m, do: { type: controlNlbHost, node: WEB2, action: stop } }
  - { for: web-hangs, name: host, wait: 30s, do: { type: restartIis, node: WEB2 } }
  - { for: web-hangs, name: host, wait: 30s, do: { type: controlNlbHost, node: WEB2, action: start } }

  - { for: node1-path, name: cable, wait: 2m, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: node2-path, name: cable, wait: 2m, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { for: node2-feed, name: cable, wait: 2m, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { for: array-feed, name: cable, wait: 2m, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
