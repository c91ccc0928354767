title: The database disk does not come online
summary: >-
  After storage maintenance, the disk that holds the Exchange databases does not come online. The cause and
  the correct response vary from run to run.
briefing:
  - >-
    Situation: It is 7:00 AM on Thursday. Your colleague Tom took EVS1 offline while the storage team replaced
    a drive in ARRAY1 and connected a test server. For five minutes, Tom has been trying to bring the group
    back online, but Disk S does not come online. Tom says: “Let's reset the node. If that doesn't help, we'll
    format the disk. We have last night's backup.”
  - >-
    Task: Find the cause, and mount all stores for the 500 users on a healthy drive S. Then make sure that the
    cluster is fully redundant, and test failover by moving EVS1 to NODE2. Finish by 3:00 PM. Do not lose any
    delivered email.
  - >-
    Advice: The storage team has left, but you can manage the LUNs yourself by opening ARRAY1 in the rack.
information:
  - label: EVS1
    value: Normally on NODE1, 500 mailboxes in First Storage Group
  - label: Quorum
    value: Disk 1 on ARRAY1, 1 GB, drive Q
  - label: Databases
    value: Disk 2 on ARRAY1, 100 GB, drive S
  - label: Transaction logs
    value: Disk 3 on ARRAY1, 40 GB, drive L
  - label: Backup
    value: Normal backup every night at 1:00 AM
  - label: Temporary folder for restores (suggestion)
    value: S:\Restore
objectives:
  disk:
    title: Bring drive S online with a clean volume
    hints:
      - >-
        Before you change anything, check the state of Disk S in Cluster Administrator. Has it failed, or is
        it still pending? Then read the System log on NODE1, and check the LUNs on ARRAY1.
      - >-
        If the disk is pending and event 1066 was logged, `chkdsk` is running, so wait. If the disk has failed
        but its LUN is healthy, compare its signature with the one in event 1034. Replace the disk only if the
        array reports that the LUN is destroyed (event 3110).
      - - "{fixes:root}"
  access:
    title: Restore mailbox access for all users
    hints:
      - >-
        If the Information Store resource fails, check in Disk Management which disk has the letter S on that
        node. If the resource is online, check in Exchange System Manager whether the stores are mounted. A
        new or formatted volume contains no databases.
      - >-
        If the databases are intact, they mount automatically. Otherwise, restore last night's backup. The
        transaction logs on drive L contain all later email, so do not delete them or mount an empty database.
      - - >-
          If the EVS1 group is offline or has failed, right-click it in Cluster Administrator and select
          “Bring Online”. Continue with the next step only if the databases are missing from drive S.
        - >-
          In Exchange System Manager, open the properties of each store. On the “Database” tab, select “This
          database can be overwritten by a restore”.
        - >-
          On the node that owns EVS1, select “Start” > “All Programs” > “Accessories” > “System Tools” >
          “Backup”, and then select “Advanced Mode”.
        - >-
          On the “Restore and Manage Media” tab, show the backups of EVS1. Select Mailbox Store (EVS1) in the
          most recent normal backup, and then select “Start Restore”.
        - >-
          Enter S:\Restore as the temporary location. Select “Last Restore Set” and “Mount Database After
          Restore”, and then select “OK”. Afterward, restore the public folder store in the same way.
  mail:
    title: Recover all delivered email
    hints:
      - >-
        A mounted store can still be missing email. An empty database contains none of the old messages, and a
        repair discards whatever it cannot read.
      - >-
        The last good backup and the transaction logs written since then contain all of the email. Restore
        that backup into a recovery storage group, and merge it into the production store.
      - - >-
          In Exchange System Manager, right-click EVS1 and select “New” > “Recovery Storage Group”. Use S:\RSG
          for both paths.
        - Right-click the new group, select “Add Database to Recover”, and add Mailbox Store (EVS1).
        - >-
          On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and
          switch to “Advanced Mode”.
        - >-
          On the “Restore and Manage Media” tab, show the backups of EVS1. Select the most recent normal
          backup that contains Mailbox Store (EVS1), select the store, and then select “Start Restore”.
        - >-
          For the temporary location, enter S:\Restore. Select “Last Restore Set” and “Mount Database After
          Restore”, and then select “OK”.
        - Right-click the store under Recovery Storage Group and select “Recover Mailbox Data”.
  redundancy:
    title: Restore redundancy
    hints:
      - Other work was done in the rack this week. Could both nodes run EVS1 after another failure?
      - >-
        Check the storage paths, the heartbeat connection and every device's power feeds. In Disk Management
        on NODE2, check that no local disk uses the drive letter of a cluster disk.
      - - "{fixes:contributing}"
  test:
    title: Test failover by moving EVS1 to NODE2
    hints:
      - >-
        A disk repair is not complete until the other node has brought the disk online. Check NODE2 first,
        because a failed move extends the outage.
      - >-
        Every resource in the group must come online on NODE2. Drive letters are assigned separately on each
        node, so S and L must be free there. If you replaced the disk resource, delete the old one.
      - - >-
          On NODE2, open Disk Management. If a USB disk has the letter S, right-click its volume and assign a
          different letter.
        - In Cluster Administrator, delete the old disk resource if you replaced it and it still exists.
        - >-
          Right-click the EVS1 group and select “Move Group” > NODE2. If your test move has already failed on
          NODE2, select “Bring Online” instead. A move during the outage does not count as a test. If EVS1
          recovered on NODE2, move it to NODE1 and back.
twists:
  destroyed: >-
    A second drive had failed while ARRAY1 was rebuilding its RAID 5 set, which destroyed the database LUN.
    The transaction logs were on a different LUN and were intact.
  signature: >-
    The test server had written a new signature to the database disk while EVS1 was offline. The data was
    intact, but neither node recognized the disk.
  dirty: >-
    The file system on drive S had been marked dirty before the maintenance. The disk stayed in the Online
    Pending state while the Cluster service ran `chkdsk`.
  usb-disk: >-
    A USB disk on NODE2 had taken drive letter S on Tuesday, so the Information Store could not start on that
    node.
  node2-path: HBA1 on NODE2 was not connected to port A1 on ARRAY1.
  node1-path: HBA2 on NODE1 was not connected to port B0 on ARRAY1.
  node1-feed: NODE1 had only one power feed because PSU2 was not connected to UPS-A.
  node2-feed: NODE2 had only one power feed because PSU1 was not connected to PDU-A.
  heartbeat: The crossover cable for the private network was missing.
  cache-battery: The cache battery in ARRAY1 had failed. Exchange was slow, but this caused no outage.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
causes:
  destroyed:
    fix:
      - In the rack, open ARRAY1 and re-create the LUN for disk 2.
      - In Disk Management on NODE1, initialize disk 2. Create an NTFS partition with drive letter S.
      - In Cluster Administrator, create a Physical Disk resource for the new disk in the EVS1 group.
      - >-
        In the Server Cluster Recovery Utility, replace Disk S with the new resource. Only then, delete the
        old resource. Instead of creating a new resource, you can also use `dumpcfg` to give the new disk the
        old signature.
      - >-
        Bring the EVS1 group online. Restore the stores from last night's backup with “Last Restore Set”
        selected, so that Exchange replays the logs on drive L.
    takeaway: >-
      The Server Cluster Recovery Utility transfers dependencies, not data. The data comes from the backup and
      the transaction logs, so always keep the logs on different physical drives from the databases.
    question: Does the array still provide the disk, and is the data still on it?
  signature:
    fix:
      - >-
        Find the expected signature in event 1034, or run `cluster res "Disk S:" /priv` at a command prompt.
      - On NODE1, run `dumpcfg` to list the current signatures. Then run `dumpcfg /s 434B9D3F 2`
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      The cluster identifies a disk by its signature, not by its drive letter or LUN number. Record the
      signatures, and use LUN masking to hide cluster disks from all other servers.
    question: Does the array still provide the disk, and is the data still on it?
  dirty:
    fix:
      - Check that NODE1 has logged event 1066 and that Task Manager lists chkdsk.exe.
      - >-
        Wait for the check to finish. Do not end the process, move the group, or restart the node. The disk
        and the Exchange resources then come online automatically.
    takeaway: >-
      The pending timeout does not apply while `chkdsk` runs. An interrupted check leaves the volume dirty and
      starts again from the beginning.
    question: Has the disk resource failed, or is the node still working on it?
  usb-disk:
    fix:
      - In Disk Management on NODE2, change the drive letter of the USB disk from S to U.
    takeaway: >-
      A passive node treats the letters of cluster disks as free. Change the letter of the local disk, because
      the Exchange database paths depend on the letter of the cluster disk.
    question: What happened the last time that EVS1 tried to start on NODE2?
  node2-path:
    fix: [Connect HBA1 on NODE2 to port A1 on ARRAY1.]
    question: How many paths does each node have to the shared disks?
  node1-path:
    fix: [Connect HBA2 on NODE1 to port B0 on ARRAY1.]
    question: How many paths does each node have to the shared disks?
  node1-feed:
    fix: [Connect PSU2 on NODE1 to a free outlet on UPS-A.]
    question: Would every device keep running if one power source failed?
  node2-feed:
    fix: [Connect PSU1 on NODE2 to a free outlet on PDU-A.]
    question: Would every device keep running if one power source failed?
  heartbeat:
    fix: [Connect NIC2 on NODE1 to NIC2 on NODE2 with a crossover cable.]
    question: Over how many networks can the nodes exchange heartbeats?
  cache-battery:
    fix: [Call a technician to replace the cache battery in ARRAY1.]
    question: Which component do both nodes share, and what has it logged?
  array-feed:
    fix: [Connect PSU2 on ARRAY1 to a free outlet on UPS-A.]
    question: Would every device keep running if one power source failed?
tempting:
  formats-disk: >-
    Formatting the disk erases intact databases, and all users then have to wait for a restore. Writing back
    the old signature takes only a moment and keeps the data.
  re-creates-lun: >-
    Re-creating the LUN erases intact databases. The array reported the LUN as healthy, and only its signature
    had changed.
  deletes-disk-resource: >-
    Deleting the old disk resource also deletes the System Attendant and all other Exchange resources.
    Transfer its dependents to the new resource first.
  mounts-empty-database: >-
    The Server Cluster Recovery Utility does not recover any data. Mounting the store on the new volume
    creates an empty database, so users have none of their existing email.
  ends-chkdsk: >-
    Ending chkdsk.exe leaves the volume dirty. The disk resource fails and restarts, and the check starts
    again from the beginning.
  resets-node: >-
    NODE1 was checking the volume and had not stopped responding. After a reset, NODE2 has to run the whole
    check again, and that failover does not count as the required test.
  tests-without-checking: >-
    While the USB disk has drive letter S, the Information Store cannot start on NODE2. The failed test causes
    a second outage, and you have to repeat it.
lessons:
  - >-
    Both nodes use the same disks, so neither a failover nor a restart repairs a shared disk.
  - >-
    A disk that does not come online often still contains all of its data. Check the resource state, the
    System log, and the array before you format or replace anything.
