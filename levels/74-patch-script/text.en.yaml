title: Correct a patch script
summary: >-
  Review a colleague’s PowerShell script before it updates three nodes. Its flaw varies from run to run.
briefing:
  - >-
    Situation: It is 6:00 PM, and all three nodes need a security update tonight while 300 users work on FS1.
    A colleague left you a script for the job. It is untested and has one flaw, and nobody has checked the
    cluster this week. Tom, another administrator, is also working on the cluster tonight.
  - >-
    Concept: A maintenance script must check that the cluster can spare a node, wait for each step, stop at
    the first error, and return each node to service.
  - >-
    Task: By 10:00 PM, all three nodes must have the update and be back in service. Interrupt the users as
    little as possible. If you use the script, you are responsible for what it does.
  - >-
    Advice: On MGMT1, read `C:\Scripts\Update-Nodes.ps1`, correct it, and run it. If it stops with an error,
    fix the cause and run it again. It skips nodes that have the update.
  - >-
    Tools: In PowerShell, `notepad` edits a file, a script’s path runs it, and Ctrl+C stops it. MGMT1 is not
    a cluster node, so add `-Cluster FILECLUS` to each cluster cmdlet.
information:
  - label: Script on MGMT1
    value: C:\Scripts\Update-Nodes.ps1
  - label: Cluster
    value: FILECLUS
  - label: Update package
    value: C:\Updates\KB5099001.cab (DISM) or .msu (wusa)
objectives:
  first:
    title: Update and resume one node
    hints:
      - On MGMT1, run `notepad C:\Scripts\Update-Nodes.ps1`.
      - >-
        Ask four questions. Does the script check the witness? Does it wait for the drain? Does it stop after
        an error? Does it resume the node?
      - - "{twists}"
        - Save the script, and run `C:\Scripts\Update-Nodes.ps1`.
  all:
    title: Update and resume all three nodes
    hints:
      - The script needs several minutes for each node. Let the clock run, and watch its output.
      - >-
        If the script has stopped, read its error, and check the nodes with `Get-ClusterNode -Cluster
        FILECLUS`. A role can move only to a node that is a possible owner of all its resources. To list the
        possible owners, run `Get-ClusterResource -Cluster FILECLUS | Get-ClusterOwnerNode`.
      - - Let the clock run for a minute, and undo any change that Tom reports on the pager.
        - Resume each paused node, as in `Resume-ClusterNode NODE1 -Cluster FILECLUS`.
        - Run `C:\Scripts\Update-Nodes.ps1` again.
twists:
  no-wait: >-
    The script does not wait for the drain, so it misses a failed move. Add `-Wait` to `Suspend-ClusterNode`.
    The data disk can run only on NODE1, so also run
    `Set-ClusterOwnerNode -Resource "Cluster Disk 2" -Owners NODE1,NODE2,NODE3 -Cluster FILECLUS`.
  ignores-errors: >-
    The script continues after a failed drain. Set `$ErrorActionPreference` to `'Stop'`. The other nodes are
    paused, so also run `Resume-ClusterNode NODE2,NODE3 -Cluster FILECLUS`.
  never-resumes: >-
    The script leaves each node paused. Add `Resume-ClusterNode $node -Cluster $cluster` after the `while`
    loop.
  ignores-witness: >-
    The script does not check the witness. Before the drain, add
    `if ((Get-ClusterQuorum -Cluster $cluster).QuorumResource.State -ne 'Online') { throw 'No witness' }`.
    The witness is offline and NODE3 has no vote, so a restart would lose quorum. Also run
    `Start-ClusterResource "Cluster Disk 1" -Cluster FILECLUS`.
tickets:
  no-wait: &restricted
    from: Tom, your colleague
    says: I've restricted Cluster Disk 2 to its current node for a quick test. Change it back if it gets in your way.
  relapse-on-second: *restricted
  relapse-on-first: *restricted
  ignores-errors:
    from: Tom, your colleague
    says: I've paused NODE1 and NODE3 to check their firmware. Resume them if you need them.
  ignores-witness:
    from: Tom, your colleague
    says: I've taken Cluster Disk 1 offline to check it. Bring it back online if you need it.
tempting:
  repairs-only-the-cluster: >-
    The cluster can change while a script runs. Unless the script checks the witness before each node, it
    restarts a node whose vote the cluster needs.
  runs-it-unchanged: The script restarts NODE1 although no other node can take over FS1.
  restarts-without-a-drain: >-
    If a script restarts a node whose drain has failed, the node’s roles stop during the shutdown.
  forgets-to-resume: A restart does not resume a node. While it is paused, FS1 cannot fail over to it.
mistakes:
  repairs-only-the-cluster: A trainee repairs the cluster, but does not make the script check the witness.
  runs-it-unchanged: A trainee runs the script without reading it.
  restarts-without-a-drain: A trainee lets the script restart a node that was not drained.
  forgets-to-resume: A trainee assumes that the job is finished because the script has ended.
lessons:
  - >-
    Review a script before you run it, and check the cluster too. A flaw can go unnoticed for months, until a
    paused node, an offline witness or a failed move exposes it.
  - >-
    By default, PowerShell reports most errors and continues. With `$ErrorActionPreference = 'Stop'`, a failed
    step ends the script before the next one can cause an outage. The script must also wait for each result,
    because a command can return before its work is done.
  - >-
    Windows does not run `wusa` in a remote session, so the script uses the DISM cmdlet `Add-WindowsPackage`.
    In production, you can also leave the whole job to Cluster-Aware Updating.
