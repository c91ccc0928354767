title: Two nodes and a witness
summary: See why two nodes survive only half of their crashes, and add the vote that protects both.
briefing:
  - >-
    Situation: The file server FS1 serves 300 users from a two-node cluster. A colleague has removed its
    witness: “We have two servers, so either one can fail.” Today’s drill tests that claim. The Cluster
    service will crash on NODE1 at 9:03 AM and on NODE2 at 9:08 AM, and restart a minute later each time.
  - >-
    Concept: A cluster runs only while it has quorum, which means more than half of its votes. Two votes could
    tie, so the cluster takes the vote from one node. `NodeWeight` shows the vote that a node is assigned, and
    `DynamicWeight` shows whether that vote counts now. A witness is a disk, file share or cloud storage
    account that provides a third vote instead.
  - >-
    Task: Let the drill run, because its crashes do not count against you. The cluster needs a working
    witness, so that it survives the loss of either node. A real failure will follow, after which you must
    restore full redundancy.
  - >-
    Advice: Check the votes, for example with `Get-ClusterNode | ft Name,State,NodeWeight,DynamicWeight`, and
    predict which crash will stop the cluster. Watch both crashes. Then add a witness, with the quorum wizard
    or `Set-ClusterQuorum`.
  - >-
    Tools: Select a server’s screen to use PowerShell. The Tab key completes names, and `Get-Help` explains
    each cmdlet. Failover Cluster Manager on PC-ADMIN also shows the votes, under Nodes, and has a quorum
    wizard.
information:
  - label: Witness share
    value: \\DC1\witness
  - label: Azure storage account
    value: corpwitness, current access key Key-One
objectives:
  observe:
    title: Watch both crashes
    why: >-
      Without a witness, only one of the two nodes has a vote, as the cluster view shows. If that node
      crashes, the other must stop too.
    hints:
      - A node’s vote counts only while its `DynamicWeight` is 1.
      - >-
        Without a witness, NODE2 has the only vote. When it crashes, NODE1 must stop too, although it is
        healthy.
      - Open the cluster view, and skip ahead until both crashes are over and both nodes are up.
  witness:
    title: Add a witness
    hints:
      - With three votes, any two are a majority.
      - >-
        `Set-ClusterQuorum` adds a witness while FS1 keeps running. You can use the share, the storage account
        or the unused cluster disk.
      - Run `Set-ClusterQuorum -FileShareWitness \\DC1\witness`.
  survive:
    title: Survive the loss of NODE2
    hints:
      - Check the votes again. Both nodes now have one.
      - "`(Get-Cluster).WitnessDynamicWeight` shows the third vote."
      - Skip ahead until a node fails and FS1 is online again.
  redundancy:
    title: Return NODE2 to the cluster
    why: NODE2 has stopped responding. Until it returns, the cluster cannot lose another vote.
    hints:
      - Until NODE2 returns, the cluster cannot lose another vote. Check that server’s screen.
      - >-
        Windows has stopped responding, so you must reset the server in the rack. It then rejoins
        automatically.
      - Hold the server’s power button until it turns off, and then turn it on again.
tempting:
  moves-the-vote: Removing the vote from NODE2 only moves the risk to NODE1. The cluster needs a third vote.
  restarts-the-cluster: >-
    A new witness takes effect immediately. Stopping the cluster only interrupts its users.
  shortens-the-heartbeat-threshold: >-
    Lowering SameSubnetThreshold detects a crash sooner, but a brief network interruption then removes a
    healthy node.
mistakes:
  restarts-the-cluster: A trainee restarts the cluster after adding the witness.
  moves-the-vote: A trainee removes the vote from NODE2 instead of adding a witness.
  shortens-the-heartbeat-threshold: A trainee lowers SameSubnetThreshold to speed up failover.
lessons:
  - >-
    Without a witness, the first crash is an ordinary failover, but the second causes a loss of quorum. NODE2
    holds the only vote, so it can continue without NODE1, but NODE1 must stop without NODE2.
  - Give every cluster a witness. The cluster decides when to count its vote, so that the total stays odd.
