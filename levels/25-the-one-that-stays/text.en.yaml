title: Convert to a single-node cluster
summary: >-
  A branch office must retire one node and a failing quorum disk. Switch to a local quorum, and learn which
  failures a single-node cluster can recover from.
briefing:
  - >-
    Situation: It is 8:00 AM on Friday. The branch office is downsizing and must return NODE2 to headquarters.
    That node currently hosts 120 mailboxes. In addition, the storage array has been reporting errors on the
    quorum disk (disk 1) for weeks. There is no budget for a replacement.
  - >-
    Task: NODE1 must run EVS1 as a single-node cluster with a local quorum. Neither NODE2 nor the failing disk
    may remain in the cluster. The disk might fail as early as an hour after NODE2 leaves. For the rest of the
    day, keep every outage short, and repair whatever fails on NODE1.
  - >-
    Advice: You must keep the cluster, because an Exchange Virtual Server cannot be converted to a standalone
    server. A local quorum is stored on the node's system disk. Failover will no longer be possible. If a
    failed component does not restart automatically, you must restart it manually.
  - >-
    Tools: You need Cluster Administrator.
information:
  - label: EVS1
    value: 120 users, on NODE2, Disk S
  - label: Disks
    value: Disk Q (disk 1) is failing. Disk T is healthy and is used by MSDTC.
objectives:
  alone:
    title: Evict NODE2 from the cluster
    hints:
      - >-
        Before you evict a node in Cluster Administrator, you must stop its Cluster service. Which groups does
        NODE2 still host?
      - >-
        Move EVS1 to NODE1 and wait for it to come online. Then stop the Cluster service on NODE2, or shut
        down the server.
      - - In Cluster Administrator, right-click EVS1 and select “Move Group”.
        - Right-click NODE2 and select “Stop Cluster Service”. When the node is down, select “Evict Node”.
  disk:
    title: Survive the failure of the quorum disk
    steps:
      quorum: Switch to a local quorum
    hints:
      - Does the cluster still need Disk Q now that it has only one node?
      - >-
        Only a single-node cluster can use a local quorum. Create the Local Quorum resource as you would any
        other resource, and then designate it as the cluster's quorum.
      - - In the Cluster Group, create a “Local Quorum” resource and bring it online.
        - Open the cluster properties. On the “Quorum” tab, select the new resource.
        - >-
          If the disk has already failed, start the Cluster service on NODE1 with `/fixquorum` and complete
          the preceding steps. Then delete Disk Q and restart the service without `/fixquorum`.
  calm:
    title: Keep the Cluster Group online
    hints:
      - Does the Cluster Group still contain a resource for the failed disk?
      - The Disk Q resource remains in the Cluster Group until you delete it.
      - - >-
          In Cluster Administrator, take Disk Q offline and delete it, preferably before the disk fails.
          MSDTC is not affected because it uses Disk T.
        - If the group has already failed, delete Disk Q and then bring the group online.
  service:
    title: Survive a Cluster service failure
    hints:
      - Which Windows component restarts a service that terminates unexpectedly?
      - >-
        The Service Control Manager restarts the Cluster service after one minute. If the quorum resource is
        available, the node then forms the cluster automatically.
      - - Select “Skip to the next alert” in the top bar.
        - Wait for the service to restart automatically.
  again:
    title: Recover from a power failure
    hints:
      - No other node can take over, so the outage continues until you restart NODE1.
      - >-
        Both power cables are unplugged. Reconnect them to the outlets listed under “Names and addresses”, and
        then turn on NODE1.
      - - On NODE1, connect PSU1 to OUT1 on PDU-A and PSU2 to OUT3 on UPS-A. Then press the power button.
        - Wait for Windows, the Cluster service, and EVS1 to start automatically.
lessons:
  - >-
    A single-node cluster can restart resources, but it cannot provide failover. This configuration is useful
    as a test environment, as the starting point for a larger cluster, or as a host for applications that
    require a virtual server.
  - >-
    A local quorum requires no shared disk, but it supports only one node. Before you add a second node,
    move the quorum back to a shared disk.
  - >-
    The cluster does not use a new quorum resource until you select it in the cluster properties. The old
    resource remains in its group until you delete it.
  - >-
    A two-node cluster would have recovered from this power failure automatically within a few minutes. With
    one node, the downtime depends on how quickly you respond.
