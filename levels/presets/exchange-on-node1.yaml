# Installs Exchange on NODE1, before the other nodes (E-39a).
steps:
  - patience: 30m
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
