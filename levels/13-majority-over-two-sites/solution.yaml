# Switch to a majority node set (Q-5), repair the link, and force quorum after the main site is lost (Q-38).
steps:
  - name: majority
    do:
      type: createResource
      resource: Majority Node Set
      description: ""
      resourceType: Majority Node Set
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: {}
  - { name: majority, do: { type: onlineResource, resource: Majority Node Set } }
  - { name: quorum, patience: 1m, do: { type: setQuorum, resource: Majority Node Set } }
  - { name: tidy, do: { type: offlineResource, resource: "Disk Q:" } }
  - { name: tidy, patience: 1m, do: { type: deleteResource, resource: "Disk Q:" } }
  - { name: line, untilObjective: cut, wait: 1m, do: { type: connectCable, cableKind: lan, from: LAN-SW1/16, to: LAN-SW2/16 } }
  - { name: force, untilObjective: whole, patience: 8h, do: { type: startClusterService, node: NODE3, switches: /forcequorum NODE3 } }
