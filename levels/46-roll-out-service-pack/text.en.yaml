title: Roll out Service Pack 2
summary: >-
  Update a production cluster from Exchange Service Pack 1 to Service Pack 2 with only a few minutes of
  downtime.
briefing:
  - >-
    Situation: It is 8:00 AM on Saturday. EVS1 runs Exchange Server 2003 Service Pack 1 and serves 300 users
    around the clock. The rollout of Service Pack 2 has been approved for today. Your colleague Tom was on
    duty last night and left no notes.
  - >-
    Task: Update both nodes and EVS1 to Service Pack 2, with the shortest possible interruptions. The change
    requires two full backups: one before you install or upgrade anything, and one after the last interruption
    of EVS1. For acceptance, the updated cluster must be fully redundant, and EVS1 must have been online once
    on each node in that state. Finish before the active node fails, which can happen two and a half
    hours after the first node is updated, and at 10:30 AM at the earliest.
  - >-
    Advice: Check the state of both nodes first. Setup takes about 25 minutes per node and then restarts the
    node. It does not upgrade EVS1, which starts only on a node with the same version. EVS1 therefore cannot
    fail over while the nodes run different versions.
  - >-
    Tools: You need the Backup utility, Exchange Service Pack Setup, and Cluster Administrator.
information:
  - label: Current version of EVS1
    value: Service Pack 1, build 7226.6
  - label: Target version
    value: Service Pack 2, build 7638.2
  - label: Final owner of EVS1
    value: Either node
objectives:
  backup:
    title: Take a full backup before the update
    hints:
      - A service pack cannot be uninstalled. If the update fails, a backup is your only way back.
      - >-
        Take a normal backup of every store, and let it finish before you restart a node or take EVS1 offline.
        The backup from last night does not count. If you have already started Setup or upgraded EVS1, it is
        too late for this backup, and you need to restart the level.
      - - >-
          On either node, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and
          then select “Advanced Mode”.
        - >-
          On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
          Information Store”.
        - Select “Normal” as the backup type, and then select “Start Backup”.
        - Skip ahead until the backup is complete.
  first-node:
    title: Update one node to Service Pack 2
    hints:
      - Setup stops the Exchange services and restarts the node. On which node would users not notice?
      - >-
        Run Setup on the node that does not own the EVS1 group. The first page of Setup shows the installed
        version. If an earlier installation was interrupted, run Setup again.
      - - >-
          In Cluster Administrator, find the node that does not own the EVS1 group. If it already has Service
          Pack 2, continue with the next objective.
        - On that node, select “Start” > “Exchange CD” > “Exchange Service Pack Setup”.
        - >-
          Keep Service Pack 2 selected, and complete the wizard. Wait until Setup has finished and the node
          has rejoined the cluster.
  virtual-server:
    title: Upgrade EVS1 and bring it online
    hints:
      - >-
        Setup updates only the program files. EVS1 has its own version in Active Directory, which must match
        that of its node.
      - >-
        Wait until the updated node is up. Then take EVS1 offline, move it to that node, upgrade it, and
        immediately bring it back online.
      - - In Cluster Administrator, right-click the EVS1 group and select “Take Offline”.
        - When the group is offline, select “Move Group” and the updated node.
        - >-
          Right-click EVS1 System Attendant and select “Upgrade Exchange Virtual Server”. To confirm, select
          “Yes”.
        - Right-click the EVS1 group and select “Bring Online”.
  both-nodes:
    title: Update the second node to Service Pack 2
    hints:
      - If the active node failed now, where could EVS1 run?
      - >-
        The upgraded virtual server cannot start on a node that has Service Pack 1. That node is now passive,
        so you can update it without affecting users.
      - - In Cluster Administrator, find the node that no longer owns the EVS1 group.
        - On that node, select “Start” > “Exchange CD” > “Exchange Service Pack Setup”.
        - >-
          Keep Service Pack 2 selected, and complete the wizard. Wait until Setup has finished and the node
          has rejoined the cluster.
  redundancy:
    title: Restore redundancy
    hints:
      - Check whether EVS1 is online and whether the top bar still shows any risks.
      - >-
        Both nodes must be up and have the same version as EVS1. Also check the power feeds and the heartbeat
        cable.
      - - "{twists}"
        - In the rack room, reconnect the missing cable.
        - Wait until the second node has restarted and rejoined the cluster.
        - If a node is paused, right-click it in Cluster Administrator and select “Resume Node”.
        - If a node has lost power, reconnect both of its power cords and turn it on.
  test-node1:
    title: Verify that EVS1 runs on NODE1
    hints:
      - >-
        A successful installation does not prove that NODE1 can run EVS1. How can you find out before a
        failure occurs?
      - >-
        When both nodes are updated and up, EVS1 must be online on NODE1 once. If it is on the other node,
        move it as a test. You do not need to move it back.
      - - >-
          In Cluster Administrator, check the owner of the EVS1 group. If it is not NODE1, right-click the
          group and select “Move Group” > NODE1.
        - Wait until all resources in the group are online.
  test-node2:
    title: Verify that EVS1 runs on NODE2
    hints:
      - >-
        A successful installation does not prove that NODE2 can run EVS1. How can you find out before a
        failure occurs?
      - >-
        When both nodes are updated and up, EVS1 must be online on NODE2 once. If it is on the other node,
        move it as a test. You do not need to move it back.
      - - >-
          In Cluster Administrator, check the owner of the EVS1 group. If it is not NODE2, right-click the
          group and select “Move Group” > NODE2.
        - Wait until all resources in the group are online.
  new-backup:
    title: Take a new full backup
    hints:
      - Your latest backup was taken with the database engine from Service Pack 1.
      - >-
        After the test move, take a normal backup of every store. A backup that started before the last move
        or failover does not count.
      - - >-
          On either node, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and
          then select “Advanced Mode”.
        - >-
          On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
          Information Store”.
        - Select “Normal” as the backup type, and then select “Start Backup”.
        - Skip ahead until the backup is complete.
  survive:
    title: Survive a server failure ({hit:node-lost|active node})
    hints:
      - If the top bar shows no risks, no further action is needed.
      - >-
        With matching versions, EVS1 fails over automatically. Otherwise, the System Attendant fails on the
        surviving node, and the Application log reports a version mismatch.
      - - Skip ahead until the active node fails, and wait for the failover.
        - >-
          If the surviving node has a later version than EVS1, take the group offline, upgrade the virtual
          server, and bring the group online.
        - >-
          If the surviving node has an earlier version, reconnect the power cords of the failed node and turn
          it on. Then move EVS1 back to it.
twists:
  node1-active: EVS1 started on NODE1, although NODE2 owned Cluster Group. Both nodes had Service Pack 1.
  node2-active: EVS1 started on NODE2, although NODE1 owned Cluster Group. Both nodes had Service Pack 1.
  node2-updated: Tom had installed Service Pack 2 only on NODE2, so EVS1 could not fail over from NODE1.
  node1-updated: Tom had installed Service Pack 2 only on NODE1, so EVS1 could not fail over from NODE2.
  setup-canceled: >-
    Tom had canceled Setup on NODE2 and left a mix of old and new files, so EVS1 could not fail over from
    NODE1.
  node1-feed: NODE1 had only one power feed because PSU2 was not connected to UPS-A.
  node2-feed: NODE2 had only one power feed because PSU2 was not connected to UPS-A.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  array-strip: ARRAY1 had only one power feed because PSU1 was not connected to PDU-A.
  heartbeat-cable: The heartbeat cable between the NIC2 ports of the two nodes was missing.
tempting:
  updates-the-active-node: >-
    Running Setup on the active node stops Exchange. Users are interrupted, and EVS1 stays down unless the
    other node can still run its version. Always update the passive node.
  moves-without-upgrading: >-
    If you move EVS1 while it is online, the System Attendant fails on the updated node because the versions
    differ. Take the group offline, move it, and upgrade it before you bring it online.
  raises-the-failover-threshold: >-
    A higher failover threshold only allows more attempts. EVS1 still cannot start on the node that has
    Service Pack 1, so it stays down when the updated node fails.
  cancels-setup: >-
    Canceling Setup does not undo the update. The node is left with a mix of old and new files and cannot run
    Exchange until you run Setup again.
  stops-after-one-node: >-
    After you update one node, everything appears to work, but EVS1 cannot fail over. When the active node
    fails, users have no access until someone upgrades the virtual server.
  backs-up-too-late: >-
    A service pack cannot be uninstalled, so you need a current backup before you run Setup or upgrade EVS1.
    A later backup cannot protect you from a failed update.
  skips-the-new-backup: >-
    The service pack replaces the database engine, so the earlier backup no longer reflects the version that
    you would restore to. The rollout is complete only after a new full backup.
lessons:
  - >-
    A service pack updates the program files on one node. You upgrade the virtual server separately in Cluster
    Administrator. Update the passive node first, then the virtual server, and then the other node.
  - >-
    A virtual server starts only on a node that has the same version. Until both nodes are updated, the
    cluster cannot fail over, so finish the rollout in one session and test it with a move.
  - >-
    A service pack cannot be uninstalled. Take a full backup before you start and another when you finish. In
    production, also back up the system state of each node.
