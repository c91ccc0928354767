title: Back up and restore a node
summary: >-
  Back up both nodes with Automated System Recovery. When a system disk fails, restore the node while 200
  users continue to work.
briefing:
  - >-
    Situation: It is 8:00 AM on Tuesday. The MAILCLUS cluster has fully redundant cabling, but neither node
    has ever been backed up. The system disk in the active node is making clicking noises. The disk will fail
    this morning, as early as 9:15 AM.
  - >-
    Task: Before the disk fails, each node needs an Automated System Recovery (ASR) backup set, which consists
    of a tape and a matching floppy disk. After the failure, restore the node from its backup, so that the
    cluster is fully redundant again. EVS1 must stay on the surviving node when the restored node rejoins the
    cluster. After that, leave failback enabled.
  - >-
    Tools: You need the Backup utility and Cluster Administrator.
information:
  - label: Backup utility
    value: Start > All Programs > Accessories > System Tools > Backup (on each node)
  - label: Backup media
    value: One new tape per backup
  - label: Spare part
    value: System disk (available in the wiring list after the old disk fails)
objectives:
  backups:
    title: Create an ASR backup set for each node
    hints:
      - >-
        An ASR backup set has two parts. After the backup finishes, you are prompted to create the second
        part.
      - >-
        On each node, open Backup and select “Advanced Mode”. Then start the Automated System Recovery Wizard.
        You can run both backups at the same time. Do not save the backups on drive C.
      - - On each node, select “Start” > “All Programs” > “Accessories” > “System Tools” > “Backup”.
        - >-
          Select “Advanced Mode” > “Automated System Recovery Wizard”. Select “Tape” as the destination and
          complete the wizard.
        - Wait for the backup to finish. When you are prompted for a floppy disk, select “OK”.
        - If you missed the prompt, select “Tools” > “Write the ASR Floppy”.
        - If the node has already failed, select “Tools” > “Re-create an ASR Floppy” on the other node.
        - If it failed before you backed it up, restart the level from the menu.
  survive:
    title: Survive a system disk failure
    hints:
      - Wait for the disk to fail. The cluster handles the failover automatically.
      - In Cluster Administrator on the surviving node, watch EVS1 fail over.
      - If both nodes and EVS1 were online before the failure, no action is required.
  redundancy:
    title: Restore {hit:disk-dead|the failed node} from backup
    hints:
      - Before you begin, consider what will happen to EVS1 when its preferred owner rejoins the cluster.
      - >-
        On the surviving node, select “Prevent failback” for EVS1. Turn off the failed server and replace its
        system disk. Turn the server back on. On the server screen, start Setup from the CD.
      - - On the “Failback” tab of the EVS1 properties, select “Prevent failback”.
        - >-
          In the wiring list, press and hold the power button to turn off {hit:disk-dead|the failed server}.
          Select “Replace system disk”, and then turn the server back on.
        - >-
          On the server screen, boot from the CD and press F2. Select the floppy disk and press Enter. Then
          select the tape and press Enter.
        - >-
          Wait about 45 minutes for the restore to finish. The server restarts and rejoins the cluster
          automatically.
  policy:
    title: Finish with failback allowed for EVS1
    hints:
      - Which setting did you change temporarily for the repair?
      - In Cluster Administrator, open the EVS1 properties and select the “Failback” tab.
      - - Select “Allow failback” and “Immediately”.
        - Leave EVS1 on its current node. The group will fail back the next time NODE1 joins the cluster.
lessons:
  - >-
    An ASR backup set consists of the backup media and a matching floppy disk. If the floppy disk is lost,
    you can re-create it from the backup on another computer.
  - >-
    Prevent failback while you restore a node, and re-enable it afterward. Otherwise, the cluster moves the
    group to the restored node before you can verify that the node is healthy.
  - Do not store a backup on the disk that you are backing up. If the disk fails, you also lose the backup.
  - >-
    ASR restores Windows, installed applications, and cluster membership. The node receives the current
    cluster configuration when it rejoins. Exchange databases require a separate backup.
