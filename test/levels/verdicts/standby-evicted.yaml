# 49-on-call-shift, seed 23: NODE2 is evicted before Tom's failover test; the shift ends on a one-node cluster.
steps:
  - { wait: 2m, do: { type: deleteDnsRecord, node: NODE1, name: EVS1 } }
  - { wait: 30s, do: { type: offlineResource, resource: "EVS1 Network Name" } }
  - { wait: 30s, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - {
      untilFault: battery,
      wait: 6m,
      do: { type: callTechnician, fault: cacheBattery, target: { kind: device, device: ARRAY1 } },
    }
  - { wait: 20m, do: { type: stopClusterService, node: NODE2 } }
  - { wait: 1m, do: { type: evictNode, node: NODE2 } }
  - {
      untilFault: drive-full,
      wait: 4m,
      do:
        {
          type: moveDataFile,
          node: NODE1,
          server: EVS1,
          path: "S:\\Exchsrvr\\MDBDATA\\Backup.bkf",
          destination: "\\\\DC1\\Archive\\Backup.bkf",
        },
    }
  - {
      wait: 1m,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
        },
    }
