# 47-failover-test, seed 24: Repair; then the Information Store resource is set to Do not restart and the failover threshold to 0.
steps:
  - { wait: 7m, do: { type: changeComputerObject, name: EVS1, action: enable } }
  - { wait: 1m, do: { type: onlineGroup, group: EVS1 } }
  - {
      wait: 2m,
      do:
        {
          type: setResourceProperties,
          resource: "Exchange Information Store Instance - (EVS1)",
          restartAction: doNotRestart,
        },
    }
  - { do: { type: setGroupProperties, group: EVS1, failoverThreshold: 0 } }
  - { wait: 20s, do: { type: connectCable, cableKind: fc, to: ARRAY1/a1, from: NODE2/hba1 } }
