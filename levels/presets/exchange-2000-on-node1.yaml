# Installs Exchange 2000 on NODE1 for the trainee to upgrade (E-77).
steps:
  - patience: 30m
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
      version: "2000"
