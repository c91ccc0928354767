title: Decommission an Exchange node
summary: >-
  Remove an empty Exchange Virtual Server, uninstall Exchange from its node, and evict the node before the
  next failover.
briefing:
  - >-
    Situation: It is 10:00 AM on Saturday. All mailboxes have been moved from EVS3 to EVS1 and EVS2, but EVS3
    might still hold roles that the other servers depend on. NODE3, which hosts EVS3, will be transferred to
    another department this afternoon.
  - >-
    Task: Neither EVS3 nor its group may remain in the cluster or in Active Directory. Hand over NODE3 without
    Exchange and evicted from the cluster. Another node might fail as early as 40 minutes after Exchange is
    removed. Your work must be complete by then, and failover must be automatic.
  - >-
    Advice: Remove EVS3, and only then delete its group. Taking EVS3 offline is not enough, because other
    servers route messages to it as long as it is listed in Active Directory. Next, uninstall Exchange and
    evict the node. Until you evict NODE3, the cluster can select it as a failover target even if Exchange is
    no longer installed there. “Monitoring and Status” reports EVS2 and EVS3 as critical, because it expects
    an MTA on every server. Only EVS1 has one, so you can ignore that.
  - >-
    Tools: You need Exchange System Manager, Cluster Administrator, and Exchange Setup.
information:
  - label: EVS1
    value: 300 users, on NODE1, hosts the cluster's MTA
  - label: EVS2
    value: 250 users, on NODE2
  - label: EVS3
    value: No users, on NODE3; transfer its roles to EVS1 or EVS2
  - label: Disk U
    value: In the EVS3 group; no longer needed
  - label: NODE4
    value: Passive node
objectives:
  server:
    title: Remove EVS3 from the cluster and Active Directory
    hints:
      - >-
        Find the resource that registered EVS3 in Active Directory. The resource's shortcut menu includes a
        command for removing the virtual server. This command is available only when all prerequisites are
        met.
      - >-
        Take the EVS3 group offline, and then right-click its System Attendant resource. Do not select
        “Delete”. If the removal command is unavailable, a message explains which role you must transfer
        first.
      - - Open Exchange System Manager.
        - >-
          Under “Routing Groups” > First Routing Group > “Members”, right-click EVS1 and select “Set as
          Master”.
        - Under “Recipients”, open the Recipient Update Service properties and select EVS1.
        - In Cluster Administrator, take the EVS3 group offline.
        - >-
          If you have already deleted the System Attendant resource, re-create it with the same name and
          dependencies.
        - Right-click EVS3 System Attendant and select “Remove Exchange Virtual Server”.
        - Delete the remaining resources of the EVS3 group, and then delete the group.
  program:
    title: Uninstall Exchange from NODE3
    hints:
      - To uninstall Exchange, run Setup again.
      - Run Setup locally on NODE3. Setup cannot remove Exchange while the node hosts a virtual server.
      - - On NODE3, select “Start” > “Exchange CD” > “Setup”.
        - On the “Component Selection” page, select the “Remove” action, and then complete the wizard.
  node:
    title: Evict NODE3 from the cluster
    hints:
      - >-
        Until you evict NODE3, it remains a possible failover target. However, a virtual server cannot start
        on a node without Exchange.
      - Before you can evict a node in Cluster Administrator, you must stop its Cluster service.
      - >-
        In Cluster Administrator on another node, right-click NODE3 and select “Stop Cluster Service”. When
        the node's state changes to Down, select “Evict Node”.
  survive:
    title: Survive a node failure
    hints:
      - If you have met the previous objectives, no further action is required.
      - NODE4 is the only passive node that has Exchange installed.
      - - Select “Skip to the next alert” in the top bar.
        - If EVS1 has failed on a node without Exchange, move the group to NODE4 and bring it online.
lessons:
  - >-
    A server without mailboxes can still be the routing group master or host the Recipient Update Service.
    Transfer these roles before you remove the server.
  - >-
    To remove an empty virtual server, first take it offline. Then right-click the System Attendant resource
    and select “Remove Exchange Virtual Server”. If you delete the resource instead, the server object remains
    in Active Directory.
  - >-
    Delete the group of a virtual server that you have removed. An offline group keeps its anti-affinity
    class, so the cluster avoids its node when another virtual server fails over.
  - >-
    Before you remove the virtual server that hosts the message transfer agent (MTA), remove all other virtual
    servers in the cluster.
  - >-
    To uninstall Exchange from a node, run Setup on that node. On the last node, Setup also removes the
    Exchange resource types from the cluster.
  - >-
    If a node remains a possible owner after you uninstall Exchange, a virtual server can fail over to that
    node but cannot start there.
