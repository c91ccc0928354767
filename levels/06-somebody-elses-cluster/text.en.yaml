title: Audit an inherited cluster
summary: >-
  You have inherited an undocumented cluster. Find and fix six cabling and configuration errors before a node
  fails.
briefing:
  - >-
    Situation: It is 1:00 PM on Thursday. You are taking over the MAILCLUS cluster from a former colleague who
    left no documentation. The cluster serves 400 users and has never had a failure. However, the installation
    contains six cabling and configuration errors. These errors do not affect normal operation, but any one of
    them could cause a long outage if a component fails.
  - "Task: Inspect the cabling and the configuration, and fix all six errors."
  - >-
    Constraints: Keep the mailboxes available while you work. One node will fail this afternoon, and the other
    must be ready to take over.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Exchange Virtual Server, value: "EVS1, 10.1.0.31, on NODE1, disk S" }
  - { label: Exchange program files, value: "C:\\Program Files\\Exchsrvr on each node" }
  - { label: Free outlets, value: "OUT5 and OUT6 on UPS-A" }
  - { label: Errors, value: "Two cabling errors and four configuration errors" }
objectives:
  redundancy:
    title: Fix all six errors
    hints:
      - >-
        The “At risk” indicator in the top bar shows where redundancy is missing. Each entry can have more
        than one cause.
      - >-
        In the rack, check that every power supply and host bus adapter is connected. In Cluster
        Administrator, check the node states, the network roles, and the possible owners of each EVS1
        resource. Also check that both nodes have the software required to host EVS1.
      - - Connect PSU2 on ARRAY1 to UPS-A. Connect HBA2 on NODE2 to port B1 on ARRAY1.
        - In Cluster Administrator, right-click NODE2 and select “Resume Node”.
        - Set the Public network to “All communications (mixed network)”.
        - Add NODE2 as a possible owner of Disk S.
        - Install Exchange on NODE2, using the same path as on NODE1. Wait for Setup to finish.
  survive:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - If you have fixed all six errors, no further action is required. Wait for the node to fail.
      - >-
        In Event Viewer on {taker:node-lost|the surviving node}, review the failover events, starting with
        event 1135.
      - >-
        If EVS1 fails on NODE2, identify the failed resource. Then determine which prerequisite is missing on
        that node.
lessons:
  - >-
    Problems with standby components can go unnoticed during normal operation. To detect these problems,
    perform a test failover.
  - >-
    A node can host a group only if it is a possible owner of every resource in that group. One misconfigured
    resource is enough to prevent failover.
  - >-
    A paused node remains paused after a restart. The node remains a voting member of the cluster but cannot
    take over any groups.
