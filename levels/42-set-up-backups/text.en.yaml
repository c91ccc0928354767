title: Back up and restore Exchange stores
summary: EVS1 has never been backed up. Set up nightly backups, and test a restore before you need one.
briefing:
  - >-
    Situation: It is 2:00 PM on Tuesday. EVS1 has served 300 users since last week, but its stores have never
    been backed up. The transaction logs on drive L grow every day. Both nodes use the same database files, so
    failover offers no protection against a damaged database.
  - >-
    Task: Every store needs a full backup today and a scheduled full backup every night. The job must
    also run after a failover, and must not
    overlap online maintenance, which runs from midnight to 5:00 AM. Prove today that a restored copy of the
    mailbox store mounts in a recovery storage group, and do not leave that group behind. You are responsible
    for EVS1 for two days. If a database fails, it must return to service in its original location, and no
    delivered email may be lost.
  - >-
    Tools: You need the Backup utility and Exchange System Manager.
information:
  - label: EVS1
    value: 300 users, on NODE1
  - label: Databases
    value: S:\Exchsrvr\MDBDATA
  - label: Transaction logs
    value: L:\Exchsrvr\mdbdata
  - label: Maintenance window
    value: 00:00 to 05:00
  - label: Recovery storage group (suggestion)
    value: On drive S
  - label: Temporary folder for restores (suggestion)
    value: S:\Temp
  - label: Backup time (suggestion)
    value: 22:00, to tape
objectives:
  backup:
    title: Take a full backup of every store
    hints:
      - An online backup reads the stores while they are mounted, so users can keep working.
      - >-
        Use Backup to take a normal backup of the whole storage group, including the public folder store. A
        copy backup does not count as a full backup. Leave circular logging turned off.
      - - >-
          On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then
          select “Advanced Mode”.
        - >-
          On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
          Information Store”.
        - Select “Normal” as the backup type and “Tape” as the media type, and then select “Start Backup”.
        - >-
          Skip ahead until the backup is complete. Event 224 in the Application log confirms that the
          logs were truncated.
  schedule:
    title: Schedule a nightly backup outside the maintenance window
    hints:
      - >-
        A backup stops online defragmentation in the storage group that it reads. Choose a time at which the
        two do not overlap.
      - >-
        Schedule a daily normal backup of all stores. The job takes about 20 minutes and must run between 6:00
        PM and midnight, or start between 5:00 and 7:00 AM.
      - - >-
          On the “Backup” tab, under “Microsoft Exchange Server” > EVS1, select the check box for “Microsoft
          Information Store”.
        - Select “Normal” as the backup type, and then select “Schedule”.
        - >-
          Enter a job name, and enter 22:00 as the start time. Make sure that every day and “Run on whichever
          node hosts the server” are selected, and then select “OK”.
  test-restore:
    title: Test the backup in a recovery storage group
    hints:
      - >-
        A recovery storage group can mount a restored copy of a mailbox store while the production store stays
        mounted.
      - >-
        Create the group in Exchange System Manager, and add the mailbox store to it. While the group exists,
        Backup redirects restores to it. Do not dismount the production store.
      - - >-
          In Exchange System Manager, right-click EVS1 and select “New” > “Recovery Storage Group”. Use a
          folder on drive S for both paths.
        - >-
          Right-click the new group, select “Add Database to Recover”, and add Mailbox Store (EVS1). Do not
          mount the new store yet.
        - >-
          In Backup, on the “Restore and Manage Media” tab, select the latest backup of EVS1. Select Mailbox
          Store (EVS1), and then select “Start Restore”.
        - >-
          Enter S:\Temp as the temporary location. Select “Last Restore Set” and “Mount Database After
          Restore”, and then select “OK”. Wait for the restore to finish.
  clean-up:
    title: Remove the recovery storage group
    hints:
      - >-
        If you keep the recovery storage group, it also receives the next restore that is intended for the
        production store.
      - >-
        Dismount and delete the restored copy, and then delete the empty group. The copy has the same name as
        the production store, so check which one is selected.
      - - >-
          In Exchange System Manager, expand Recovery Storage Group. Right-click the store in that group and
          select “Dismount Store”.
        - Right-click the same store and select “Delete”.
        - Right-click Recovery Storage Group and select “Delete”.
  recover:
    title: Recover from a database failure
    hints:
      - >-
        Let the simulation run until Wednesday morning. When users report a problem, check the stores in
        Exchange System Manager and read the Application log.
      - >-
        Restore the latest backup over the damaged store. Keep the Information Store resource online, and
        leave the logs on drive L in place. Exchange replays them to recover the email that arrived after the
        backup.
      - - >-
          Skip ahead until the mailbox store fails. Make sure that the recovery storage group has
          been removed.
        - >-
          In Exchange System Manager, open the properties of Mailbox Store (EVS1). On the “Database” tab,
          select “This database can be overwritten by a restore”.
        - >-
          In Backup, on the “Restore and Manage Media” tab, select the latest backup of EVS1. Select Mailbox
          Store (EVS1), and then select “Start Restore”.
        - >-
          Enter S:\Temp as the temporary location. Select “Last Restore Set” and “Mount Database After
          Restore”, and then select “OK”. Wait for the restore to finish.
tickets:
  damage:
    from: Petra Lang, Accounting
    says: >-
      Nobody here can open Outlook. I received some important invoices this morning. They aren't gone, are
      they?
tempting:
  omits-a-store: >-
    Backing up only the mailbox store leaves the public folders unprotected. The stores in a storage group
    share their logs, so Exchange also truncates no logs until every store has been backed up.
  circular-logging: >-
    Circular logging saves disk space by discarding the logs that a restore needs. All email that arrived
    after the last backup is lost.
  restores-over-production: >-
    Testing a backup on the production store locks out every user for the entire restore. If the backup turns
    out to be unusable, you have also overwritten the only good database.
  keeps-the-recovery-group: >-
    A leftover recovery storage group receives the next restore. Backup reports success, but the production
    store is still damaged.
  moves-the-group: >-
    Moving EVS1 only delays the restore, because the other node uses the same damaged database file.
lessons:
  - >-
    A cluster protects against server failure, but it has only one copy of each database. To recover a
    database without losing email, you need a full backup and every transaction log written since then.
  - >-
    A normal backup of every store in a storage group also truncates the logs. Check the Application log each
    morning for events 213 (backup completed) and 224 (logs truncated).
  - >-
    Test restores regularly in a recovery storage group, and remove it afterward. The test also shows how long
    a real restore will take.
