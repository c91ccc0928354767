# Common mistakes and their expected results.
blunders:
  # Gets the name online with NTLM and never turns Kerberos back on (O-1, O-10).
  - id: leaves-kerberos-off
    for: deleted
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { wait: 8m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - wait: 30s
            do:
              type: setResourceProperties
              resource: EVS1 Network Name
              parameters: { networkName: EVS1, requireDns: true, requireKerberos: false }
    expect: { outcome: lost, unmet: [supported] }

  # Deletes the network name to create it again, which also deletes the Exchange resources (F2-15).
  - id: deletes-network-name
    for: deleted
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { wait: 8m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - { wait: 30s, do: { type: deleteResource, resource: EVS1 Network Name } }
    expect: { outcome: lost, unmet: [mail, resources, supported, redundancy] }

  # A name that has a computer object cannot come online without Kerberos (O-7).
  - id: disables-kerberos
    for: disabled
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - wait: 30s
            do:
              type: setResourceProperties
              resource: EVS1 Network Name
              parameters: { networkName: EVS1, requireDns: true, requireKerberos: false }
    expect: { outcome: lost, unmet: [mail, resources, supported, redundancy] }

  # Evicts the node on which the test failed, although the policy affects both nodes (O-35).
  - id: evicts-node
    for: audit-right
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: stopClusterService, node: NODE2 } }
          - { wait: 2m, do: { type: evictNode, node: NODE2 } }
    expect: { outcome: lost, unmet: [redundancy] }

  # The System Attendant cannot start on either node until the domain controller is back (O-59).
  - id: moves-group-back
    for: controller
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 13m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1000 } }

  # Restarts both nodes. This fixes no variant, and turns a domain controller restart into an outage.
  - id: restarts-nodes
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 6m, do: { type: restartComputer, node: NODE1 } }
          - { for: controller, wait: 7m, do: { type: startClusterService, node: NODE1 } }
          - { for: controller, do: { type: startClusterService, node: NODE2 } }
          - { for: controller, wait: 2m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  - id: overlooks-cable
    leaveOut: [cable]
    expect: { outcome: lost, unmet: [redundancy] }
