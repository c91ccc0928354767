# 48-shared-disk, seed 9052: The trainee ends chkdsk after 125 seconds.
steps:
  - { do: { type: setLocalDriveLetter, node: NODE2, drive: 0, letter: U } }
  - { wait: 125s, do: { type: stopVolumeCheck, node: NODE1 } }
  - { wait: 12m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
