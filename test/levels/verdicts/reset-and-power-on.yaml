# 49-on-call-shift, seed 101: NODE1 is reset and turned on again.
steps:
  - { name: register, wait: 2m, do: { type: offlineResource, resource: EVS1 Network Name } }
  - { name: register, wait: 30s, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - { wait: 5m, do: { type: holdPowerButton, device: NODE1 } }
  - { wait: 10s, do: { type: pressPowerButton, device: NODE1 } }
  - { name: restart, untilFault: memory, wait: 6m, do: { type: restartComputer, node: NODE2 } }
  - { name: restart, wait: 8m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { name: restart, wait: 4m, do: { type: restartComputer, node: NODE1 } }
  - {
      name: repair,
      untilFault: test,
      wait: 5m,
      do: { type: callTechnician, fault: dnsServer, target: { kind: cluster } },
    }
  - { name: online, wait: 11m, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
