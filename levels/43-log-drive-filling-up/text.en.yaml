title: The log drive is filling up
summary: >-
  The transaction log drive for EVS1 is running out of space, although a backup is scheduled every night. The
  cause varies from run to run.
briefing:
  - >-
    Situation: At 9:00 AM on Friday, you find a low disk space alert for drive L, which holds the transaction
    logs for all 500 users on EVS1. Your colleague Tom is on vacation and has left a note: “The backup runs
    every night at ten. If L ever gets tight, just delete some log files. Nobody reads them anyway.”
  - >-
    Task: Free at least half of drive L. Find out why the logs have accumulated, and make sure that the
    nightly backup protects every store, even after a failover.
    Also fix anything that would hinder a restore or reduce redundancy,
    and handle any other failure that occurs today. Finish by 9:00 PM.
  - >-
    Advice: When drive L is full, Exchange dismounts every store in the storage group.
information:
  - label: EVS1
    value: On NODE1, one storage group
  - label: Stores
    value: Mailbox Store (460 users), Management (40 users), Public Folder Store
  - label: Transaction logs
    value: L:\Exchsrvr\mdbdata, 5 GB drive, about 1 GB per working day
  - label: Backup job
    value: Nightly, to tape, daily at 22:00
  - label: Share with free space
    value: \\DC1\Archive
  - label: Temporary folder for restores (suggestion)
    value: S:\Temp
  - label: On-site support
    value: Select “Call” > “Technician” above the pager
objectives:
  space:
    title: Free at least half of the log drive
    hints:
      - >-
        Exchange truncates the logs only after a successful backup of every store in the storage group. In the
        Application log, check what happened after 10:00 PM on each night this week.
      - >-
        Event 224 means that logs were truncated, 225 that none could be, and 8012 that a store was not backed
        up. Also check which stores are mounted, and review the type and selection of the scheduled job. If
        the backups are working, run `dir L:\Exchsrvr\mdbdata` on NODE1 to see when the logs were written. Fix
        the cause, and then take a normal backup. If the drive is already full, you must make room and mount
        the stores first.
      - - "{fixes:root}"
  survive:
    title: Recover from the next failure
    hints:
      - >-
        Make sure that every store has a current backup. Check the top bar for alerts and EVS1 for leftovers
        from earlier tests, and then let the simulation run. When users report a problem, check the stores in
        Exchange System Manager.
      - >-
        Restore only the affected store, and keep the others mounted. To recover all email, Exchange needs
        every log that was written since the backup. If you moved any of those logs, move them back first.
      - - >-
          If you freed the space without a backup, take a normal backup of all stores now. If event 8012
          reports a hardware error, call a technician for the tape drive first.
        - "{fixes:contributing}"
        - Skip ahead until a store fails.
        - "{fixes:failure}"
twists:
  recovery-group: >-
    An empty recovery storage group was left over from a test restore. It prevented restores to the production
    stores.
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  node1-path: HBA2 on NODE1 was not connected to port B0 on ARRAY1.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  tape-drive: >-
    The tape drive failed on Monday. Every nightly backup since then had failed, so no logs were truncated.
  store-dismounted: >-
    The public folder store had been dismounted since Monday. The nightly job skipped it, so Exchange kept the
    logs for the whole storage group.
  store-omitted: >-
    The Management store was removed from the nightly job on Monday. The job reported success, but no logs
    were truncated.
  copy-backups: The nightly job was changed to a copy backup on Monday. Copy backups do not truncate logs.
  mail-loop: >-
    A mail loop wrote more than 4 GB of logs early on Friday morning. The nightly backups were working
    correctly.
  drive-full: >-
    The tape drive failed on Monday, so no logs were truncated. Drive L filled up on Friday morning, and
    Exchange dismounted all stores.
causes:
  tape-drive:
    fix:
      - Select “Call” > “Technician”, and then select “The tape drive has failed”. The repair takes 30 minutes.
      - >-
        After the repair, take a normal backup. On NODE1, select “Start” > “All Programs” > “Accessories” >
        “System Tools” > “Backup”, and then select “Advanced Mode”.
      - >-
        On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
        Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      A growing log folder is often the first visible sign of failed backups. Check the result of every
      nightly job.
    question: When were the logs last truncated, and what has been logged each night since then?
  store-dismounted:
    fix:
      - In Exchange System Manager, right-click Public Folder Store (EVS1) and select “Mount Store”.
      - >-
        Take a normal backup now. On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” >
        “Backup”, and then select “Advanced Mode”.
      - >-
        On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
        Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      An online backup cannot read a dismounted store. Even a store that nobody uses prevents log truncation
      for its whole storage group.
    question: Does every store show the same time for its last full backup?
  store-omitted:
    fix:
      - >-
        On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then select
        “Advanced Mode”.
      - >-
        On the “Schedule Jobs” tab, select the Nightly job, and then select “Properties” > “Backup Details”.
        Select the whole storage group, and then select “OK”.
      - >-
        Take a normal backup now. On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the
        check box for “Microsoft Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      A job can succeed without protecting every store. Select the whole storage group instead of individual
      stores, and watch for event 225.
    question: Does every store show the same time for its last full backup?
  copy-backups:
    fix:
      - >-
        On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then select
        “Advanced Mode”.
      - >-
        On the “Schedule Jobs” tab, select the Nightly job, and then select “Properties” > “Backup Details”.
        Change the backup type to “Normal”, and then select “OK”.
      - >-
        Take a normal backup now. On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the
        check box for “Microsoft Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      Only normal and incremental backups truncate logs. Use a copy backup for an extra backup that must not
      affect the regular schedule.
    question: Does a successful backup always truncate the logs?
  mail-loop:
    fix:
      - >-
        Take a normal backup now. On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” >
        “Backup”, and then select “Advanced Mode”.
      - >-
        On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
        Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      A mail loop can write a week's worth of logs in an hour. While the stores are still mounted, a normal
      backup frees the space without downtime. Size log drives for such peaks.
    question: Were the log files written over several days or within a short time?
  drive-full:
    fix:
      - >-
        At a command prompt on NODE1, run `eseutil /mk L:\Exchsrvr\mdbdata\E00.chk`. The checkpoint is in the
        current log, E00.log, so all numbered logs are committed.
      - >-
        Run `move L:\Exchsrvr\mdbdata\E000*.log \\DC1\Archive` to move the numbered logs. Leave E00.log in
        place.
      - In Exchange System Manager, right-click each of the three stores and select “Mount Store”.
      - Select “Call” > “Technician”, and then select “The tape drive has failed”. The repair takes 30 minutes.
      - >-
        After the repair, take a normal backup, and keep the moved logs until it has succeeded. On NODE1,
        select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then select “Advanced
        Mode”.
      - >-
        On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
        Information Store”.
      - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
    takeaway: >-
      If the log drive is full, move only logs that are older than the checkpoint. Then mount the stores, fix
      the backup, and take a full backup immediately.
    question: Which logs do the databases still need, and why were the others never truncated?
  recovery-group:
    fix:
      - In Exchange System Manager, right-click Recovery Storage Group and select “Delete”.
    takeaway: >-
      While a recovery storage group exists, Exchange redirects every restore to it. Remove the group after
      each test.
    question: If you restored a store now, where would the database be written?
  heartbeat-cable:
    fix:
      - Connect the NIC2 ports on NODE1 and NODE2 with a crossover cable.
    takeaway: >-
      Heartbeats need two independent networks. With only one, a single network fault forces a node out of the
      cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  node1-path:
    fix:
      - Connect HBA2 on NODE1 to port B0 on ARRAY1.
    takeaway: >-
      Multipathing hides the loss of one storage path from users. Check both paths regularly, because a node
      that loses its last path also loses its disks.
    question: How many working paths does each node have to the shared disks?
  array-feed:
    fix:
      - Connect PSU2 on ARRAY1 to a free outlet on UPS-A.
    takeaway: A second power supply protects a device only if it is connected to a separate power feed.
    question: Which devices would lose power if one of the two power feeds failed?
  disk-full:
    summary: Drive L ran out of space. All cluster resources stayed online, so no failover occurred.
  damage:
    summary: The Management database was damaged and had to be restored from backup.
    fix:
      - >-
        In Exchange System Manager, open the properties of Management. On the “Database” tab, select “This
        database can be overwritten by a restore”.
      - >-
        In Backup, on the “Restore and Manage Media” tab, select the latest backup of EVS1. Select Management,
        and then select “Start Restore”.
      - >-
        Enter S:\Temp as the temporary location. Select “Last Restore Set” and “Mount Database After Restore”,
        and then select “OK”. Wait for the restore to finish.
      - >-
        If deleted logs prevent recovery, run `eseutil /cc S:\Temp /t`, and then mount the store. If you
        used a different temporary location, specify that folder instead. Email that arrived after the backup
        is lost.
    takeaway: A restore recovers all email only if the log sequence since the backup has no gaps.
    question: Which backup and which logs do you need to bring this store up to date?
tickets:
  loop:
    from: Jan Peters, Sales
    says: >-
      My forwarding rule and a customer's auto-reply have been sending our catalog back and forth since early
      this morning. I've deleted the rule, but some messages are still queued.
  failure:
    from: Executive office
    says: None of the managers can open their mailboxes. They need this week's email for the board meeting.
tempting:
  moves-the-group: Moving EVS1 interrupts all users and frees no space, because drive L moves with the group.
  circular-logging: >-
    Circular logging frees the drive immediately, but a restore can no longer replay the logs. All email since
    the last backup is lost.
  deletes-logs: >-
    Deleting committed logs does not affect the mounted stores, but it leaves a gap in the log sequence.
    Without a new full backup, the next restore loses all email since the last good backup.
  waits-for-tonight: >-
    Repairing the tape drive frees no space. Drive L fills up long before the nightly job starts, and all
    stores are dismounted.
  repeats-the-job: Another backup that omits a store truncates no logs, so drive L still fills up.
lessons:
  - >-
    Transaction logs are part of the database, not diagnostic files. Let a backup truncate them. If you ever
    have to remove logs manually, take a full backup immediately afterward.
  - >-
    The cluster does not monitor free space or backup results. Monitor both yourself, and find the cause of
    unusual log growth before the drive is full.
