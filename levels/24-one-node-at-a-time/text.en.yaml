title: Perform a rolling upgrade
summary: >-
  Upgrade a hospital's cluster from Exchange 2000 to Exchange Server 2003 with as little downtime as possible.
briefing:
  - >-
    Situation: It is 8:00 AM on Saturday. The hospital's cluster runs Exchange 2000 on NODE1 and NODE2. EVS1
    runs on NODE1. The 300 users need access around the clock, so only one brief outage is acceptable.
  - >-
    Task: Upgrade both nodes and EVS1 to Exchange Server 2003. The active node might fail as early as 70
    minutes after you upgrade the first node. The cluster must be fully redundant again by then.
  - >-
    Advice: Exchange Setup upgrades the program files in about 15 minutes per node. Upgrading the Exchange
    Virtual Server in Cluster Administrator takes only a moment, but EVS1 must be offline. Minimize the time
    during which the nodes run different Exchange versions. EVS1 cannot fail over during this time, because a
    virtual server's version must match that of its node.
  - >-
    Tools: You need Exchange Setup and Cluster Administrator.
information:
  - label: Final owner of EVS1
    value: Either node
objectives:
  first-node:
    title: Upgrade one node to Exchange Server 2003
    hints:
      - Which node can you take out of service without affecting users?
      - >-
        Exchange Setup cannot upgrade a node that hosts a virtual server. You can upgrade the passive node
        while EVS1 stays online.
      - - On NODE2, select “Start” > “Exchange CD” > “Setup”.
        - Accept the license agreement, and leave the action set to “Upgrade”.
        - Leave EVS1 online while you wait for Setup to finish.
  both-nodes:
    title: Upgrade the second node to Exchange Server 2003
    hints:
      - You cannot upgrade NODE1 while it hosts EVS1. What must you do before EVS1 can run on NODE2?
      - >-
        Take EVS1 offline and move it to the upgraded node. Then upgrade the virtual server and immediately
        bring it back online. You can then run Setup on NODE1.
      - - In Cluster Administrator, take the EVS1 group offline, and then select “Move Group”.
        - >-
          Under “Resources”, right-click EVS1 System Attendant and select “Upgrade Exchange Virtual Server”.
          Select “Yes” to confirm.
        - Bring EVS1 online.
        - Run Exchange Setup on NODE1.
  whole:
    title: Restore redundancy
    hints:
      - Verify that EVS1 is online, and check the top bar for remaining risks.
      - >-
        An Exchange 2000 virtual server cannot start on an upgraded node. The failure is recorded in the event
        log. After you upgrade the virtual server, it can run on either node.
      - - >-
          If EVS1 is not running, take the entire group offline. Upgrade the virtual server if necessary, and
          then bring the group online.
        - If Setup is still running on NODE1, wait for it to finish.
  survive:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - If the top bar shows no risks, no further action is required.
      - In Cluster Administrator on the passive node, watch EVS1 fail over.
      - - Select “Skip to the next alert” in the top bar.
        - If EVS1 fails to start on the surviving node, run Exchange Setup on that node.
lessons:
  - >-
    In a rolling upgrade, you upgrade one node at a time while the other node serves users. Downtime occurs
    only while you move and upgrade the virtual server.
  - >-
    The program files and the virtual server are upgraded separately. Upgrade the passive node first, then
    the virtual server, and finally the remaining node.
  - >-
    Failover is not possible while the two nodes run different Exchange versions. Start an upgrade only if
    you have time to finish it.
  - >-
    You cannot undo the upgrade. An upgraded virtual server can no longer run on an Exchange 2000 node. Create
    a backup before you begin.
