title: A failure that nobody noticed
summary: >-
  The file server works, but the cluster would not survive a crash. Find out what happened to its third vote.
  The cause varies from run to run.
briefing:
  - >-
    Situation: It is 8:00 AM on Monday. Both nodes are up, and all 300 users can open their files on FS1.
    However, the morning report lists a failed cluster resource. Your manager asks: “Nobody has complained.
    Can’t it wait?”
  - >-
    Task: Find out why the witness failed, and repair or replace it by 8:50 AM. You need the cause for your
    incident report.
  - >-
    Advice: Last night, the security team reviewed share permissions and rotated the storage keys. The
    operations team retired unused equipment and serviced the storage array. Investigate in PowerShell and in
    the rack. For permissions or failed hardware, you can call a technician. Failover Cluster Manager is on
    PC-ADMIN.
information:
  - label: Azure storage account
    value: corpwitness, current access key Key-Two
  - label: Witness disk
    value: Cluster Disk 1, drive Q
  - label: Witness share
    value: \\MGMT1\witness
objectives:
  witness:
    title: Restore the third vote
    hints:
      - >-
        `Get-ClusterQuorum` names the witness, and `Get-ClusterResource` shows its state. To read the errors
        that it logged, run `Get-ClusterLog NODE1 | Select-String ERR`.
      - >-
        Try `Start-ClusterResource` on the witness, and read the error. For a share, `Test-NetConnection MGMT1
        -Port 445` tests the connection, and `Get-SmbShareAccess witness -CimSession MGMT1` lists the
        permissions. Start the resource again after the repair.
      - - "{fixes}"
  survive:
    title: Survive the next failure
    hints:
      - If you have fixed the cause, no further action is required.
      - Check your repair with `Test-Cluster`, which does not interrupt users.
      - Skip ahead until a node fails and FS1 is online again.
twists:
  denied: >-
    The security team removed the cluster’s computer account from the permissions of the witness share.
  host-off: MGMT1, which hosts the witness share, was shut down because it appeared to be unused.
  host-unplugged: The network cable of MGMT1, which hosts the witness share, was removed during the cleanup.
  key: The storage access key was regenerated, but the cloud witness still used the old key.
  disk: The witness disk, drive Q, failed in the storage array.
  hang: Windows stopped responding on {hit:failure|the owner of FS1}.
  power-loss: Both power cords of {hit:failure|the owner of FS1} were unplugged.
  service-crash: The Cluster service crashed on {hit:failure|the owner of FS1}.
  node2-hang: Windows stopped responding on NODE2.
causes:
  denied:
    fix:
      - Select “Call” > “Technician”, and report that the witness denies the cluster access.
      - After the repair, run `Start-ClusterResource "File Share Witness"`.
    takeaway: The cluster accesses the share with its own computer account, which needs write permission.
    question: Which kind of witness does the cluster use, and what does it need in order to come online?
  host-off:
    fix:
      - Turn on MGMT1, and wait for Windows to start.
      - After the repair, run `Start-ClusterResource "File Share Witness"`.
    takeaway: >-
      A witness share has almost no data or traffic, so its server can look unused. Document the dependency.
    question: Which kind of witness does the cluster use, and what does it need in order to come online?
  host-unplugged:
    fix:
      - Connect NIC1 on MGMT1 to LAN-SW1.
      - After the repair, run `Start-ClusterResource "File Share Witness"`.
    takeaway: Test the network path to a share before you investigate its permissions.
    question: Which kind of witness does the cluster use, and what does it need in order to come online?
  key:
    fix:
      - Run `Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-Two`.
    takeaway: >-
      A storage account has two keys. Switch every cluster to the other key before you regenerate one.
    question: Which kind of witness does the cluster use, and what does it need in order to come online?
  disk:
    fix:
      - Select “Call” > “Technician”, and report that shared disk Q has failed.
      - After the repair, run `Start-ClusterResource "Cluster Disk 1"`.
      - Switching to a share or cloud witness also restores the vote, but leaves the disk failed.
    takeaway: >-
      A witness holds no user data. While you wait for a repair, you can switch to a share or cloud witness.
    question: Which kind of witness does the cluster use, and what does it need in order to come online?
  hang:
    fix:
      - Hold the server’s power button until it turns off, and then turn it on again.
  power-loss:
    fix:
      - Connect the server to PDU-A and UPS-A, and turn it on.
  service-crash:
    fix:
      - Wait for Windows to restart the service after one minute.
  node2-hang:
    fix:
      - Hold the server’s power button until it turns off, and then turn it on again.
tempting:
  removes-the-witness: Removing the witness clears the error, but leaves the cluster with a single vote.
  restarts-a-node: >-
    While the witness is failed, the cluster needs both nodes. Even a clean restart of the passive node stops
    FS1.
  only-starts-the-witness: Starting the witness resource does not fix the cause, so the resource fails again.
mistakes:
  restarts-a-node: A trainee restarts the passive node to clear the witness error.
  removes-the-witness: A trainee removes the failed witness without replacing it.
  only-starts-the-witness: A trainee starts the witness without fixing the cause.
lessons:
  - >-
    Users do not notice a failed witness until a node fails too. Monitor the cluster’s core resources as well
    as its roles.
  - >-
    Repairing the cause does not bring the witness online. Start its resource, because the cluster’s next
    attempt can be an hour away.
