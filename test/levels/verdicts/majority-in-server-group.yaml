# 13-majority-over-two-sites, seed 11: The Majority Node Set resource is created in the EVS1 group.
steps:
  - {
      do:
        {
          type: createResource,
          resource: Majority Node Set,
          description: "",
          resourceType: Majority Node Set,
          group: EVS1,
          separateMonitor: false,
          possibleOwners: [],
          dependsOn: [],
          parameters: {},
        },
    }
  - { do: { type: onlineResource, resource: Majority Node Set } }
  - { patience: 1m, do: { type: setQuorum, resource: Majority Node Set } }
  - { do: { type: offlineResource, resource: "Disk Q:" } }
  - { patience: 1m, do: { type: deleteResource, resource: "Disk Q:" } }
  - {
      untilObjective: cut,
      wait: 1m,
      do: { type: connectCable, cableKind: lan, from: LAN-SW1/16, to: LAN-SW2/16 },
    }
  - {
      untilObjective: whole,
      patience: 8h,
      do: { type: startClusterService, node: NODE3, switches: "/forcequorum NODE3" },
    }
