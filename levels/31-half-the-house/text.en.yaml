title: Email is down on one floor
summary: >-
  Users on the second floor cannot open their mailboxes, even though all servers are running. The first floor
  is unaffected. The cause varies from run to run.
briefing:
  - >-
    Situation: At 8:20 AM on Friday, Accounting calls from the second floor: “None of us have been able to
    open our mailboxes since about eight, but everyone downstairs is fine. Can't you just turn everything off
    and on again? That always works at home.” EVS1 serves the 260 users on the first floor, and EVS2 serves
    the 240 users on the second floor. Each node normally hosts one of these virtual servers.
  - >-
    Task: Restore mailbox access for the second floor, and then make sure that the cluster is fully
    redundant.
  - >-
    Constraints: Keep email available on the first floor. Any interruption on that floor also counts as
    downtime.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: EVS1, value: "First floor, 10.1.0.31, disk S, on NODE1" }
  - { label: EVS2, value: "Second floor, 10.1.0.32, disks T and U (U is nearly empty), on NODE2" }
  - { label: Spare IP address, value: "10.1.0.42, mask 255.255.0.0" }
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        In Cluster Administrator, check whether EVS2 is online. If the group is online, use Exchange System
        Manager to check whether its stores are mounted.
      - >-
        If an EVS2 resource has failed, the System log shows why. If an administrator took the resource
        offline, no error is logged. However, cluster.log on NODE2 records the time of the change. If all
        resources are online, look for a dismounted store and check the Application log for the cause.
      - - "{twists}"
        - >-
          If the log drive is full, moving the group does not help. In Exchange System Manager, open the
          storage group properties and change the paths to drive U.
        - If there is an IP address conflict, take the group offline and change the address.
        - Bring all resources online, and mount any dismounted stores.
  redundancy:
    title: Restore redundancy
    hints:
      - The top bar shows where redundancy is missing. Could either node host both virtual servers?
      - >-
        Check the cabling, the network states, and the possible owners of every resource in EVS1 and EVS2.
      - - "{twists}"
        - Fix the remaining problem. You do not need to take any resources offline.
twists:
  disk-owners: NODE2 was the only possible owner of Disk T, so EVS2 could not fail over.
  name-owners: NODE1 was the only possible owner of the EVS1 Network Name resource.
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  node1-path: HBA2 on NODE1 was not connected to port B0 on ARRAY1.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  log-drive: >-
    The transaction log drive for EVS2 was full. Exchange dismounted the stores, but all cluster resources
    stayed online.
  dismounted: >-
    An administrator had dismounted the EVS2 mailbox store and forgotten to mount it again.
  offline: >-
    An administrator had taken the EVS2 Information Store offline and forgotten to bring it back online.
  not-restarted: >-
    The EVS2 Information Store crashed. The cluster did not restart the resource, because a colleague had
    disabled automatic restart.
  address: >-
    Another computer was using 10.1.0.32, so the EVS2 IP Address resource failed on both nodes.
tempting:
  moves-the-group: >-
    Moving EVS2 to the other node and back does not address the cause. The disks, IP addresses, and settings
    move with the group.
lessons:
  - >-
    The cluster monitors resources, not mailboxes. Mailboxes can be unavailable even when every resource is
    online.
  - >-
    A group uses the same disks on every node, so moving the group does not free disk space or repair damaged
    data.
  - >-
    Start by determining the scope of an outage. Comparing affected and unaffected users often narrows down
    the cause faster than reading logs.
