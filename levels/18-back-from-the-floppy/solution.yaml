# Create an ASR tape and floppy disk for each node. Prevent failback while restoring the node (A-1, A-7).
steps:
  - { name: backup, do: { type: backUpNode, node: NODE1, kind: asr, media: Tape } }
  - { name: backup, do: { type: backUpNode, node: NODE2, kind: asr, media: Tape } }
  - { name: floppy, patience: 40m, do: { type: writeRecoveryFloppy, node: NODE1 } }
  - { name: floppy, patience: 5m, do: { type: writeRecoveryFloppy, node: NODE2 } }
  - { name: prevent, untilObjective: survive, do: { type: setGroupProperties, group: EVS1, failback: { kind: prevent } } }
  - { name: disk, patience: 2h, do: { type: holdPowerButton, device: "{hit}" } }
  - { name: disk, wait: 5m, patience: 1m, do: { type: replaceSystemDisk, node: "{hit}" } }
  - { name: disk, patience: 1m, do: { type: pressPowerButton, device: "{hit}" } }
  - { name: restore, wait: 2m, patience: 1m, do: { type: restoreNode, node: "{hit}", floppy: 1, media: 1 } }
  - { name: allow, untilObjective: redundancy, do: { type: setGroupProperties, group: EVS1, failback: { kind: immediate } } }
