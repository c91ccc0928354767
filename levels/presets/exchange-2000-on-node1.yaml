# Installs Exchange 2000 on NODE1 for the trainee to upgrade (E-77).
steps:
  # Exchange 2000 requires this role for the Cluster service account (O-44).
  - { do: { type: delegateExchange, account: svc-cluster, role: fullAdministrator } }
  - patience: 30m
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
      version: "2000"
