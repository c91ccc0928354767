# The waits allow time to read the event logs and to work in the consoles.
steps:
  # Restore or enable the computer object, and then bring the group online (O-10).
  - { for: deleted, name: repair, wait: 8m, do: { type: changeComputerObject, name: EVS1, action: restore } }
  - { for: deleted, name: online, wait: 1m, do: { type: onlineGroup, group: EVS1 } }

  - { for: disabled, name: repair, wait: 7m, do: { type: changeComputerObject, name: EVS1, action: enable } }
  - { for: disabled, name: online, wait: 1m, do: { type: onlineGroup, group: EVS1 } }

  # The domain controller applies the policy within five minutes (O-34, O-35).
  - for: audit-right
    name: repair
    wait: 10m
    do: { type: setPolicyUserRight, policy: domainControllers, right: manageAuditing, account: Exchange Enterprise Servers, granted: true }
  - { for: audit-right, name: online, wait: 6m, do: { type: onlineGroup, group: EVS1 } }

  # While the domain controller restarts, the correct response is to wait (O-58, O-59).

  # Connect the missing cable while EVS1 is starting.
  - { for: node1-path, name: cable, wait: 20s, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: node2-path, name: cable, wait: 20s, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { for: node1-feed, name: cable, wait: 20s, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { for: node2-feed, name: cable, wait: 20s, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { for: array-feed, name: cable, wait: 20s, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { for: heartbeat, name: cable, wait: 20s, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }

alternatives:
  # The name must come online without Kerberos first, so users are interrupted a second time (O-10).
  - id: recreate-object
    for: deleted
    leaveOut: [repair, online]
    insert:
      - after: start
        steps:
          - { wait: 5m, patience: 2m, do: { type: setResourceProperties, resource: EVS1 Network Name, parameters: { requireKerberos: false } } }
          - { do: { type: onlineGroup, group: EVS1 } }
          - { wait: 3m, do: { type: offlineResource, resource: EVS1 Network Name } }
          - { wait: 1m, do: { type: setResourceProperties, resource: EVS1 Network Name, parameters: { requireKerberos: true } } }
          - { do: { type: onlineGroup, group: EVS1 } }
