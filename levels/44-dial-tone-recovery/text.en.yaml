title: Perform a dial-tone recovery
summary: >-
  The only mailbox store is damaged, and a restore takes hours. Give users empty mailboxes first, and then
  recover their email in the background.
briefing:
  - >-
    Situation: It is 8:00 AM on Tuesday. The 60 GB mailbox store on EVS1 is damaged and cannot be mounted, so
    all 500 users are without email. Last night's full backup and the transaction logs are intact, but a
    restore takes more than two and a half hours. The managing director says: “The old messages can wait. We
    need to send and receive now.”
  - >-
    Task: Users must be able to send and receive as soon as possible, even with empty mailboxes. Time
    without their old email also counts as downtime, so it must not wait for a merge of many hours. Company
    policy requires you to restore and mount the backup in a recovery storage group. By midnight, every
    mailbox must contain all of its email, including messages that arrive during the recovery. Leave no
    recovery storage group behind, and hand over a full backup of the final state.
  - >-
    Advice: Mount an empty database, known as a dial-tone database. After the restore, swap the two databases
    and merge the new email into the original one. Time with an empty mailbox counts as 30% downtime. The swap
    requires a second outage, so finish the restore first. Swapped files mount only if their new store can be
    overwritten by a restore. Allow that in the properties of both stores before you dismount them.
  - >-
    Tools: You need a command prompt, Exchange System Manager, and the Backup utility.
information:
  - label: EVS1
    value: 500 mailboxes in Mailbox Store (EVS1), on NODE1
  - label: Database files
    value: S:\Exchsrvr\MDBDATA\priv1.edb and priv1.stm
  - label: Transaction logs
    value: L:\Exchsrvr\mdbdata
  - label: Folder for the damaged files (suggestion)
    value: S:\Damaged
  - label: Recovery storage group (suggestion)
    value: S:\RSG
  - label: Temporary folder for the restore (suggestion)
    value: S:\Restore
  - label: Temporary folder for the swap (suggestion)
    value: S:\Swap
objectives:
  dial-tone:
    title: Let users send and receive email again
    hints:
      - If you mount a store whose files are missing, Exchange offers to create an empty database.
      - >-
        Move the damaged .edb and .stm files to a different folder, and then mount the store. Keep the files
        in case the backup turns out to be unreadable.
      - - At a command prompt on NODE1, run `md S:\Damaged`
        - Run `move S:\Exchsrvr\MDBDATA\priv1.* S:\Damaged`
        - >-
          In Exchange System Manager, right-click Mailbox Store (EVS1) and select “Mount Store”. Confirm that
          you want to create an empty database.
  restore:
    title: Restore and mount the backup in a recovery storage group
    hints:
      - >-
        A recovery storage group lets you restore a store while its users keep working. As long as the group
        exists, it receives every restore.
      - >-
        Create the group on drive S, so that the swap does not have to copy 60 GB between drives. Add the
        mailbox store to the group before you start the restore.
      - - >-
          In Exchange System Manager, right-click EVS1 and select “New” > “Recovery Storage Group”. Use S:\RSG
          for both paths.
        - Right-click the new group, select “Add Database to Recover”, and add Mailbox Store (EVS1).
        - >-
          On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then
          select “Advanced Mode”.
        - >-
          On the “Restore and Manage Media” tab, show the backups of EVS1. Select the most recent normal
          backup that contains Mailbox Store (EVS1), select that store, and then select “Start Restore”.
        - >-
          Enter S:\Restore as the temporary location. Select “Last Restore Set” and “Mount Database After
          Restore”, and then select “OK”.
        - Skip ahead until the restore is complete.
  mail:
    title: Give users both their old and their new email
    hints:
      - >-
        The restored database contains the old email, and the dial-tone database contains the new email. Which
        of the two is faster to merge?
      - >-
        A store mounts another store's files only if it can be overwritten by a restore, so allow that for
        both stores first. Dismount them, and swap their files. Mount the production store first to end the
        outage. Then merge the small dial-tone database from the recovery storage group.
      - - At a command prompt on NODE1, run `md S:\Swap`
        - >-
          In Exchange System Manager, open the properties of each of the two mailbox stores. On the “Database”
          tab, select “This database can be overwritten by a restore”.
        - >-
          In Exchange System Manager, select “Dismount Store” for the store under Recovery Storage Group, and
          then for the mailbox store under First Storage Group.
        - >-
          In the same command prompt, set the dial-tone database aside: `move S:\Exchsrvr\MDBDATA\priv1.*
          S:\Swap`
        - >-
          Put the restored database in its place: `move S:\RSG\priv1.* S:\Exchsrvr\MDBDATA`
        - >-
          Move the dial-tone database to the recovery storage group: `move S:\Swap\priv1.* S:\RSG`
        - >-
          Select “Mount Store” for the mailbox store under First Storage Group, and then for the store under
          Recovery Storage Group.
        - >-
          Right-click the store under Recovery Storage Group and select “Recover Mailbox Data”. Wait for the
          merge to finish.
  clean-up:
    title: Delete the recovery storage group
    hints:
      - >-
        If you leave the group in place, it also receives the next restore, even one that is intended for the
        production store.
      - >-
        You can delete a storage group only when it is empty. Wait for the merge to finish, and then delete
        the store first.
      - - >-
          In Exchange System Manager, right-click the store under Recovery Storage Group. If it is mounted,
          select “Dismount Store”. Then select “Delete”.
        - Right-click Recovery Storage Group and select “Delete”.
  backup:
    title: Run a new full backup
    hints:
      - >-
        Today's email is not in any backup yet, and the logs now contain transactions from two different
        databases.
      - Run a normal backup of First Storage Group. It saves both stores and deletes the committed logs.
      - - >-
          On NODE1, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”, and then
          select “Advanced Mode”.
        - >-
          On the “Backup” tab, under “Microsoft Exchange Server”, select the check box for EVS1. Set the
          backup type to “Normal”, and then select “Start Backup”.
        - Skip ahead until the backup is complete.
tempting:
  restores-in-place: >-
    Restoring over the damaged database recovers all email, but nobody can send or receive until the restore
    is complete. With a dial-tone database, users can work again within minutes.
  repairs-database: >-
    Running `eseutil /p` on 60 GB takes about 15 hours and discards the pages that it cannot read. Repair a
    database only if you have no usable backup.
  merges-old-mail: >-
    Merging the old email into the dial-tone database avoids the swap, but takes about 10 hours. Users also
    lose their rules and forms, and the database grows because it loses single-instance storage.
  skips-merge: >-
    After the swap, the mailboxes look complete. However, the messages that were sent and received during the
    restore exist only in the dial-tone database. If you discard it, they are lost.
lessons:
  - >-
    Dial-tone recovery restores the service first and the data later. It is worthwhile when a restore takes
    much longer than mounting an empty database and swapping the files later.
  - >-
    Always merge the small database into the large one. The original database retains rules, forms, and
    single-instance storage.
  - >-
    Tell users what to expect before you mount an empty database. Otherwise, the help desk receives hundreds
    of reports that all email has disappeared.
