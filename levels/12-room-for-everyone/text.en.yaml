title: Add storage and move mailboxes
summary: >-
  Create a storage group with separate log and database disks, and move 120 mailboxes to it during business
  hours.
briefing:
  - >-
    Situation: It is 8:00 AM on Tuesday. The MAILCLUS cluster runs one Exchange Virtual Server on each node.
    EVS1 has 320 mailboxes in a single store that has become too large to back up overnight. EVS2 was created
    last week and has 60 mailboxes. Although EVS2 works normally, Monitoring and Status reports it as
    critical.
  - >-
    Task: The sales department's 120 mailboxes must move from EVS1 to a store of their own on EVS2.
    Corrupted items may be left behind. A single disk failure must not destroy both that database and its
    transaction logs. Resolve the false alarm so that it does not hide a real problem.
    NODE1 might fail as early as an hour after the move ends. By then, your work
    must be complete, and either node must be able to host both virtual servers.
  - >-
    Advice: The store needs a new storage group. Disk U is empty and reserved for the logs.
  - >-
    Tools: You need Exchange System Manager, which is on each node's Start menu.
information:
  - label: EVS1
    value: 320 mailboxes, on NODE1, disk S
  - label: EVS2
    value: 60 mailboxes, on NODE2, disks T and U
objectives:
  room:
    title: Create a storage group on EVS2 with separate log and database disks
    hints:
      - The tool for managing storage groups and stores has its own folder on the Start menu.
      - >-
        In Exchange System Manager, add a storage group to EVS2, and then add a mailbox store to that group.
        Check each path before you select “OK”.
      - - Select “Start” > “All Programs” > “Microsoft Exchange” > “Exchange System Manager”.
        - Right-click EVS2 and select “New” > “Storage Group”. Set both paths to a folder on drive U.
        - >-
          Right-click the new storage group and select “New” > “Mailbox Store”. Name the store Sales. On the
          “Database” tab, enter a path on drive T.
        - When you are prompted to mount the store, select “Yes”.
  moved:
    title: Move 120 mailboxes to the new store on EVS2
    hints:
      - You can move mailboxes while both stores remain mounted.
      - Under the EVS1 mailbox store, right-click “Mailboxes” and select “Exchange Tasks”.
      - - >-
          Select “Exchange Tasks” > “Move Mailbox”. Select the Sales department, and then the Sales store on
          EVS2 as the destination.
        - >-
          Select the option to skip corrupted items. Otherwise, some mailboxes will remain on EVS1 and you
          will have to repeat the move.
  watched:
    title: Resolve the false monitoring alarm for EVS2
    hints:
      - Monitoring and Status shows which service is not running. Does EVS2 require that service?
      - A cluster has only one message transfer agent (MTA), which runs on the first virtual server.
      - - Open the EVS2 properties and select the “Monitoring” tab.
        - Select Microsoft Exchange MTA Stacks, and then select “Remove”.
  survive:
    title: Survive the failure of NODE1
    hints:
      - If one node can mount all the storage groups, no action is required. Wait for NODE1 to fail.
      - Count the storage groups on both virtual servers, and compare the total with the limit for one node.
      - If any stores remain dismounted on NODE2, repair NODE1. Then move EVS2 to NODE1 and mount the stores.
lessons:
  - >-
    A node can mount up to four storage groups across all its virtual servers. Before you add a storage group,
    verify that no node would exceed this limit after a failover.
  - >-
    You must store each virtual server's data on disks in that server's cluster group. Keep transaction logs
    and databases on separate disks.
  - >-
    Moving a mailbox briefly interrupts access for only that mailbox's user. If you move a database or
    dismount a store, all mailboxes in that store are unavailable until it is mounted again.
  - A persistent false alarm can hide a real failure. Monitor only the services that each server requires.
