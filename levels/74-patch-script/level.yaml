# yaml-language-server: $schema=../../public/level.schema.json
id: 74-patch-script
chapter: change
course: { minutes: 20, difficulty: 3, skills: [windows, failover], buildsOn: [70-patch-with-a-drain] }
generation: current
weekday: thursday
starts: "18:00"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.scripting]
examLab: false
teamLab: true
tools: [powershell]

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 15, on: true, uplink: true }
  - { name: LAN-SW2, model: lan-switch-16, rack: A, unit: 14, on: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: NODE3, model: server-2u, rack: A, unit: 7, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }
  - { name: FC-SW1, model: fc-switch-8, rack: B, unit: 15, on: true }
  - { name: FC-SW2, model: fc-switch-8, rack: B, unit: 14, on: true }
  - { name: MGMT1, model: server-2u-pci, rack: B, unit: 11, on: true }
  - { name: DC1, model: server-1u, rack: B, unit: 10, on: true }
  - { name: ARRAY1, model: storage-array, rack: B, unit: 6, on: true }
  - { name: PDU-B, model: power-strip-8, rack: B, unit: 4, on: true }
  - { name: UPS-B, model: ups-2u, rack: B, unit: 1, on: true }

cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: PDU-A/out4, to: LAN-SW2/psu1 }
  - { kind: power, from: UPS-B/out1, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out1, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out3, to: NODE1/psu2 }
  - { kind: power, from: PDU-A/out2, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out4, to: NODE2/psu2 }
  - { kind: power, from: PDU-B/out1, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-B/out2, to: ARRAY1/psu2 }
  - { kind: power, from: PDU-A/out5, to: NODE3/psu1 }
  - { kind: power, from: UPS-A/out6, to: NODE3/psu2 }
  - { kind: power, from: PDU-B/out2, to: MGMT1/psu1 }
  - { kind: power, from: UPS-B/out3, to: MGMT1/psu2 }
  - { kind: power, from: PDU-B/out3, to: FC-SW1/psu1 }
  - { kind: power, from: UPS-B/out4, to: FC-SW2/psu1 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
  - { kind: lan, from: NODE1/nic2, to: LAN-SW2/1 }
  - { kind: lan, from: NODE2/nic2, to: LAN-SW2/2 }
  - { kind: lan, from: NODE3/nic1, to: LAN-SW1/4 }
  - { kind: lan, from: NODE3/nic2, to: LAN-SW2/3 }
  - { kind: lan, from: MGMT1/nic1, to: LAN-SW1/8 }
  - { kind: fc, from: NODE1/hba1, to: FC-SW1/1 }
  - { kind: fc, from: NODE1/hba2, to: FC-SW2/1 }
  - { kind: fc, from: NODE2/hba1, to: FC-SW1/2 }
  - { kind: fc, from: NODE2/hba2, to: FC-SW2/2 }
  - { kind: fc, from: NODE3/hba1, to: FC-SW1/3 }
  - { kind: fc, from: NODE3/hba2, to: FC-SW2/3 }
  - { kind: fc, from: ARRAY1/a0, to: FC-SW1/8 }
  - { kind: fc, from: ARRAY1/b0, to: FC-SW2/8 }

disks:
  - { array: ARRAY1, number: 1, size: 1GB }
  - { array: ARRAY1, number: 2, size: 500GB }

computers:
  - { name: NODE1, device: NODE1 }
  - { name: NODE2, device: NODE2 }
  - { name: NODE3, device: NODE3 }
  - { name: MGMT1, device: MGMT1 }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1

past:
  presets: [addresses-and-account, file-server-disks]
  steps:
    - do: { type: configureConnection, node: NODE3, adapter: nic1, name: Public, address: 10.1.0.23, mask: 255.255.0.0, gateway: 10.1.0.1, dns: [10.1.0.10], registerInDns: true, netbios: true }
    - do: { type: configureConnection, node: NODE3, adapter: nic2, name: Private, address: 192.168.10.3, mask: 255.255.255.0, gateway: "", dns: [], registerInDns: false, netbios: false }
    - do: { type: configureConnection, node: MGMT1, adapter: nic1, name: Public, address: 10.1.0.15, mask: 255.255.0.0, gateway: 10.1.0.1, dns: [10.1.0.10], registerInDns: true, netbios: true }
    - patience: 20m
      do: { type: createFailoverCluster, cluster: FILECLUS, nodes: [NODE1, NODE2, NODE3], address: 10.1.0.30 }
    - { patience: 20m, do: { type: addFileServerRole, group: FS1, address: 10.1.0.40, disks: [Cluster Disk 2] } }
  lasts: 2h

twists:
  # Each variant has the condition that its script fails to handle. A colleague brings it about again after the
  # first node, so repairing the cluster beforehand does not make the flawed script safe.
  - draw: 1
    from:
      # The drain fails, which only -Wait reports (WS-54, WS-83).
      - id: no-wait
        past:
          - { wait: 2m, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE1] } }
        # Only the change that keeps the current owner is accepted (CM-27).
        colleagues:
          - { id: relapse, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE3] }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }
          - { id: relapse-on-second, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE2] }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }
          - { id: relapse-on-first, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE1] }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }
      # The drain is rejected, because no other node is up (WS-83).
      - id: ignores-errors
        past:
          - { wait: 2m, do: { type: pauseNode, node: NODE2 } }
          - { do: { type: pauseNode, node: NODE3 } }
        colleagues:
          - { id: relapse, do: { type: pauseNode, node: NODE1 }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }
          - { id: second-pause, do: { type: pauseNode, node: NODE3 }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }
      # A node is still paused after its restart (WS-56), so the third drain is rejected.
      - id: never-resumes
      # With two voting nodes, a restart needs the witness's vote (WS-74, WS-75).
      - id: ignores-witness
        past:
          - { wait: 2m, do: { type: setNodeWeight, node: NODE3, weight: 0 } }
          - { wait: 1m, do: { type: offlineResource, resource: Cluster Disk 1 } }
        colleagues:
          - { id: relapse, do: { type: offlineResource, resource: Cluster Disk 1 }, delay: [0s, 0s], when: { kind: nodesPatched, nodes: 1 } }

scripts:
  - for: no-wait
    computer: MGMT1
    name: Update-Nodes.ps1
    text: |
      # Installs tonight's update on each node of FILECLUS, one node at a time.
      $ErrorActionPreference = 'Stop'
      $cluster = 'FILECLUS'

      foreach ($node in (Get-ClusterNode -Cluster $cluster).Name) {
          $installed = Get-HotFix -ComputerName $node | where HotFixID -eq KB5099001
          if ($installed) { continue }

          $witness = (Get-ClusterQuorum -Cluster $cluster).QuorumResource
          if ($witness.State -ne 'Online') { throw "The witness is not online." }

          Write-Host "Draining $node"
          Suspend-ClusterNode $node -Cluster $cluster -Drain

          Write-Host "Updating $node"
          Invoke-Command $node { Add-WindowsPackage -Online -PackagePath C:\Updates\KB5099001.cab -NoRestart }
          Restart-Computer $node -Force -Wait
          while ((Get-ClusterNode $node -Cluster $cluster).State -in 'Down', 'Joining') {
              Start-Sleep 10
          }
          Resume-ClusterNode $node -Cluster $cluster
      }
  - for: ignores-errors
    computer: MGMT1
    name: Update-Nodes.ps1
    text: |
      # Installs tonight's update on each node of FILECLUS, one node at a time.
      $ErrorActionPreference = 'Continue'
      $cluster = 'FILECLUS'

      foreach ($node in (Get-ClusterNode -Cluster $cluster).Name) {
          $installed = Get-HotFix -ComputerName $node | where HotFixID -eq KB5099001
          if ($installed) { continue }

          $witness = (Get-ClusterQuorum -Cluster $cluster).QuorumResource
          if ($witness.State -ne 'Online') { throw "The witness is not online." }

          Write-Host "Draining $node"
          Suspend-ClusterNode $node -Cluster $cluster -Drain -Wait

          Write-Host "Updating $node"
          Invoke-Command $node { Add-WindowsPackage -Online -PackagePath C:\Updates\KB5099001.cab -NoRestart }
          Restart-Computer $node -Force -Wait
          while ((Get-ClusterNode $node -Cluster $cluster).State -in 'Down', 'Joining') {
              Start-Sleep 10
          }
          Resume-ClusterNode $node -Cluster $cluster
      }
  - for: never-resumes
    computer: MGMT1
    name: Update-Nodes.ps1
    text: |
      # Installs tonight's update on each node of FILECLUS, one node at a time.
      $ErrorActionPreference = 'Stop'
      $cluster = 'FILECLUS'

      foreach ($node in (Get-ClusterNode -Cluster $cluster).Name) {
          $installed = Get-HotFix -ComputerName $node | where HotFixID -eq KB5099001
          if ($installed) { continue }

          $witness = (Get-ClusterQuorum -Cluster $cluster).QuorumResource
          if ($witness.State -ne 'Online') { throw "The witness is not online." }

          Write-Host "Draining $node"
          Suspend-ClusterNode $node -Cluster $cluster -Drain -Wait

          Write-Host "Updating $node"
          Invoke-Command $node { Add-WindowsPackage -Online -PackagePath C:\Updates\KB5099001.cab -NoRestart }
          Restart-Computer $node -Force -Wait
          while ((Get-ClusterNode $node -Cluster $cluster).State -in 'Down', 'Joining') {
              Start-Sleep 10
          }
      }
  - for: ignores-witness
    computer: MGMT1
    name: Update-Nodes.ps1
    text: |
      # Installs tonight's update on each node of FILECLUS, one node at a time.
      $ErrorActionPreference = 'Stop'
      $cluster = 'FILECLUS'

      foreach ($node in (Get-ClusterNode -Cluster $cluster).Name) {
          $installed = Get-HotFix -ComputerName $node | where HotFixID -eq KB5099001
          if ($installed) { continue }

          Write-Host "Draining $node"
          Suspend-ClusterNode $node -Cluster $cluster -Drain -Wait

          Write-Host "Updating $node"
          Invoke-Command $node { Add-WindowsPackage -Online -PackagePath C:\Updates\KB5099001.cab -NoRestart }
          Restart-Computer $node -Force -Wait
          while ((Get-ClusterNode $node -Cluster $cluster).State -in 'Down', 'Joining') {
              Start-Sleep 10
          }
          Resume-ClusterNode $node -Cluster $cluster
      }

constraints: [{ kind: rollingUpdate }, { kind: drainFirst }, { kind: witnessFirst }]

plan:
  - { kind: powerCords, devices: [LAN-SW1], sources: [UPS-A] }
  - { kind: powerCords, devices: [LAN-SW2], sources: [PDU-A] }
  - { kind: cables, from: [NODE1/nic1, NODE2/nic1, NODE3/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE1/nic2, NODE2/nic2, NODE3/nic2], to: [LAN-SW2] }
  - { kind: cables, from: [LAN-SW2], to: [NODE1/nic2, NODE2/nic2, NODE3/nic2] }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }

objectives:
  - id: first
    need: { kind: nodesPatched, nodes: 1 }
  - id: all
    need: { kind: nodesPatched, nodes: 3 }
    after: [first]
