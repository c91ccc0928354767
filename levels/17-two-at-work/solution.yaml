# Add a passive node (T-10) and install Exchange on it (E-66). Anti-affinity makes it the standby for both
# virtual servers (T-5).
steps:
  - { name: join, do: { type: addNode, node: NODE3, password: Heart-8eat } }
  - name: setup
    patience: 30m
    do:
      type: installExchange
      node: NODE3
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - { name: apart, do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [Microsoft Exchange Virtual Server] } }
  - { name: apart, do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [Microsoft Exchange Virtual Server] } }
  - { name: restore, untilObjective: first, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { name: restore, wait: 20s, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out1 } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
