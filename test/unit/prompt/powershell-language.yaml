# Scripts that test the language, and no fact about clusters.
cases:
  - id: objects-share-a-table-across-waits
    given: &three
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }, { name: FS2, owner: B }]
    steps:
      - run:
          { line: "7, 8 | % { sleep 3; [pscustomobject]@{ Pass = $_ } }", prints: "Pass\n----\n   7\n   8" }
      - run:
          line: "foreach ($role in 'FS2', 'FS1') { Move-ClusterGroup $role C }"
          prints: "Name OwnerNode State\n---- --------- -----\nFS2  C         Online\nFS1  C         Online"

  - id: a-property-of-another-type-is-null
    given: *three
    steps:
      - run:
          {
            line: "@(Get-ClusterNode | ? { $_.OwnerGroup }).Count; $none = @(); @($none.State).Count",
            prints: "0\n1",
          }

  - id: a-loop-can-poll-for-hours
    given: *three
    steps:
      - run:
          line: "$until = (Get-Date).AddHours(5); do { sleep 2; $null = Get-ClusterNode B } while ((Get-Date) -lt $until); 'done'"
          prints: done

  - id: an-unused-credential-parameter-is-null
    given: *three
    steps:
      - run:
          line: "function Get-Owner($Role, [System.Management.Automation.PSCredential]$Credential) { $null -eq $Credential; (Get-ClusterGroup $Role).OwnerNode.Name }; Get-Owner FS2"
          prints: "True\nB"
      - refused: { step: { run: "Get-Owner FS2 admin" } }

  - id: a-health-check-uses-the-everyday-language
    given: *three
    steps:
      - run:
          on: A
          line: |-
            function Test-Node($Name) { $query = @{ Name = $Name }; (Get-ClusterNode @query).State -eq 'up' }
            $peers = (Get-ClusterNode | where { $_.Name -ne $env:COMPUTERNAME } | sort Name -Descending).Name
            $peers -join '+'; $peers -contains 'c'; Test-Node B; (Get-ClusterNode $peers | group State).Name
            $votes = 0; foreach ($node in Get-ClusterNode) { $votes += $node.NodeWeight } <# $votes = 9 #>
            '{0} of {1}' -f ([math]::Floor($votes / 2) + 1), $votes
            try { Get-ClusterNode D -ea Stop } catch { 'no D' }
            switch ((Get-ClusterGroup FS2).State) { 'Online' { if ('FS2' -match '(\d)$') { $Matches[1] } } }
          prints: "C+B\nTrue\nTrue\nUp\n2 of 3\nno D\n2"
