title: A node is quarantined
summary: >-
  The cluster has locked out a node that keeps dropping out. Find the reason before you let it rejoin. The
  cause varies from run to run.
briefing:
  - >-
    Situation: It is 7:30 AM on Friday. NODE2 dropped out of the cluster three times in the last hour, so the
    cluster has quarantined it for two hours. NODE1 is serving all 300 users of FS1 alone. A colleague shrugs:
    “I’ve already changed something, so just clear the quarantine.”
  - >-
    Task: Find out why NODE2 keeps dropping out, fix every cause, and return the node to the cluster by 8:30
    AM. Also restore the standard configuration under “Names and addresses”. You need the cause for your
    incident report.
  - >-
    Advice: The nodes exchange a heartbeat every second, and remove a node that misses too many on all
    networks. An intermittent fault can pass a single test, so watch the rack for a few minutes and repeat
    your tests in PowerShell. For failed hardware, you can call a technician. Failover Cluster Manager is on
    PC-ADMIN.
objectives:
  rejoin:
    title: Return NODE2 to the cluster
    hints:
      - >-
        `Get-ClusterNode | ft Name,State,StatusInformation` shows the quarantine, but that is only a symptom.
        What could stop the heartbeats on both networks simultaneously?
      - >-
        Run `Get-WinEvent System -ComputerName NODE2 -MaxEvents 20`, and look for lost links or unexpected
        restarts. Run `Get-NetAdapter -CimSession NODE2`, and repeat it a few minutes later. Then compare the
        cables of NODE2 and the output of `Get-Cluster | fl *` with “Names and addresses”. `Test-Cluster` also
        checks the votes and the witness.
      - - Let the clock run for a few minutes first. This list includes an intermittent fault once it recurs.
        - "{fixes}"
  keep:
    title: Keep NODE1 in the cluster
    hints:
      - If you fix every cause before NODE2 rejoins, no further action is required.
      - Without a witness, NODE2 can hold the only vote. Missed heartbeats then remove NODE1 instead.
      - If NODE1 is quarantined, fix the cause, and run `Start-ClusterNode NODE1 -ClearQuarantine`.
  survive:
    title: Survive the next failure
    hints:
      - >-
        Compare the cables and settings with “Names and addresses”. If every cause is fixed, wait for the next
        failure.
      - Check your repair with `Test-Cluster`, which does not interrupt users.
      - - Make sure that you have completed every repair.
        - "{fixes}"
        - Skip ahead until a node fails and FS1 is online again.
twists:
  adapter: NIC1 on NODE2 lost its link every few minutes. It had already done so before you arrived.
  power: >-
    Both power cords of NODE2 were connected to PDU-B, which kept cutting out. The night shift turned the
    server on again each time.
  threshold: >-
    SameSubnetThreshold had been lowered to 3, so network interruptions of a few seconds removed NODE2.
  hang: Windows stopped responding on {hit:failure|the owner of FS1}.
  power-loss: Both power cords of {hit:failure|the owner of FS1} were unplugged.
  service-crash: The Cluster service crashed on {hit:failure|the owner of FS1}.
  no-vote: Your colleague had removed the vote of NODE2.
  no-witness: Your colleague had suspected the witness and removed it.
  loosened: Your colleague had raised QuarantineThreshold to 50.
causes:
  adapter:
    fix:
      - Select “Call” > “Technician”, and report that NIC1 on NODE2 has failed.
      - After the repair, run `Start-ClusterNode NODE2 -ClearQuarantine`.
    takeaway: >-
      A second network keeps the node in the cluster, but users still depend on its public adapter. If a fault
      persists on another switch port, suspect the adapter.
    question: One missing network does not remove a node. Is the other one stable?
  private-cable:
    summary: The private network cable of NODE2 was missing, so its heartbeats depended on one adapter.
    fix:
      - Connect NIC2 on NODE2 to LAN-SW2.
    takeaway: >-
      A node is removed only if its heartbeats fail on every network. If you find one broken network, keep
      looking.
    question: Does NODE2 really lose power or network connectivity, or does the cluster remove it too soon?
  power:
    fix:
      - Move the power cords of NODE2, one at a time, to PDU-A and UPS-A. If the server is off, turn it on.
      - After the repair, run `Start-ClusterNode NODE2 -ClearQuarantine`.
    takeaway: >-
      Missed heartbeats do not always indicate a network fault. Check whether the server has restarted.
    question: Does NODE2 really lose power or network connectivity, or does the cluster remove it too soon?
  threshold:
    fix:
      - Run `(Get-Cluster).SameSubnetThreshold = 20`.
      - After the repair, run `Start-ClusterNode NODE2 -ClearQuarantine`.
    takeaway: A low threshold detects crashes sooner, but mistakes every brief network interruption for one.
    question: Does NODE2 really lose power or network connectivity, or does the cluster remove it too soon?
  no-vote:
    fix:
      - Run `(Get-ClusterNode NODE2).NodeWeight = 1`.
    takeaway: Removing a node’s vote does not stabilize it. It makes the cluster depend on the other node.
    question: Do the settings, the votes and the witness still match the standard configuration?
  no-witness:
    fix:
      - Run `Set-ClusterQuorum -DiskWitness "Cluster Disk 1"`.
    takeaway: Undo every troubleshooting change that did not help.
    question: Do the settings, the votes and the witness still match the standard configuration?
  loosened:
    fix:
      - Run `(Get-Cluster).QuarantineThreshold = 3`.
    takeaway: Without quarantine, an unstable node keeps rejoining and can take a role down with it.
    question: Do the settings, the votes and the witness still match the standard configuration?
  hang:
    fix:
      - Hold the server’s power button until it turns off, and then turn it on again.
  power-loss:
    fix:
      - Connect the server to PDU-A and UPS-A, and turn it on.
  service-crash:
    fix:
      - Wait for Windows to restart the service after one minute.
tempting:
  only-clears-the-quarantine: >-
    NODE2 rejoins, but it soon drops out again and cannot take over when NODE1 fails.
  raises-the-threshold-too-far: >-
    A very high threshold hides an unstable node, and makes users wait longer after every real crash.
  loosens-the-quarantine: >-
    A very high QuarantineThreshold effectively turns quarantine off, so an unstable node can keep rejoining
    and interrupting roles.
mistakes:
  only-clears-the-quarantine: A trainee clears the quarantine without fixing the cause.
  loosens-the-quarantine: A trainee raises QuarantineThreshold to 100.
  raises-the-threshold-too-far: A trainee raises SameSubnetThreshold to 120.
lessons:
  - >-
    Quarantine is a symptom. It protects the roles from an unstable node, so fix the cause before you clear
    it.
  - >-
    Relaxing the cluster’s limits does not repair a fault. It only hides the fault until the unstable node has
    to host a role.
