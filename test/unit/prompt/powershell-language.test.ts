import { expect, test } from 'vitest';
import { initialShellState, powerShell } from '#prompt';
import { programNames } from '../../../src/prompt/powershell/program-names.ts';
import { openPowerShell } from './powershell-support.ts';
import { commandsForLine } from './support.ts';

test.each([
  ['get-clusternode b', 'Name State Type\n---- ----- ----\nB    Up    Node'],
  [
    'Get-ClusterNode A | ft -Property Name, NodeW* -Auto',
    'Name NodeWeight\n---- ----------\nA             1',
  ],
  ['Get-Cluster | fl Quarantine*', 'QuarantineThreshold : 3\nQuarantineDuration  : 7200'],
  ['(Get-Cluster | Get-ClusterNode -N B , a.corp.example -Cluster A).id', '2\n1'],
  ['(Get-ClusterGroup –Name “Cluster Group”).OwnerNode.Name; # a comment', 'A'],
  ['(Get-ClusterGroup Cluster` Group | Get-ClusterResource *witness).State', 'Online'],
  ["(Get-ClusterResource 'File Server (\\\\FS1)').ResourceType", 'File Server'],
  ['(Get-ClusterNode B | Get-ClusterResource).Count', '0'],
  ['(Get-ClusterNode | where Name -ne a | select Name).Name', 'B'],
  ['(Get-ClusterGroup | Where-Object -Property Name -like -Value f*).FailoverThreshold', '4294967295'],
  ['(Get-ClusterGroup FS1).FailoverPeriod=2;(Get-ClusterGroup FS1).FailoverPeriod', '2'],
  ['(Get-Cluster).quarantineduration = "60"; (Get-Cluster).QuarantineDuration', '60'],
  ["Get-ClusterQuorum | findstr /c:'Share Witness' | find /c 'CLUSTER'", '1'],
  [
    'md C:\\In\\Sub; 7 > C:\\In\\Sub\\n.txt; xcopy.exe C:\\In C:\\Out /s /i /q; $LASTEXITCODE; cat C:\\Out\\Sub\\n.txt',
    '1 File(s) copied\n0\n7',
  ],
  ['(Get-ClusterNode).Name > nodes.txt; hostname > $null; cat nodes.txt', 'A\nB'],
  ['if ($false) { Stop-ClusterNode B } <#\nStop-ClusterNode B\n#> (Get-ClusterNode B).State', 'Up'],
  ['Get-ClusterNode | where State -eq Down | Stop-ClusterNode; (Get-ClusterNode A).State', 'Up'],
  ['$down = Get-ClusterNode | where State -eq Down; $copy = $down; @($copy).Count; $down | % { 1 }', '0'],
  ['$all = @(); $all += Get-ClusterNode Z*; $all.Count; ($all + (Get-ClusterNode Z*) + $null).Count', '0\n1'],
  ['[array]$none = Get-ClusterNode Z*; @($none).Count; switch (Get-ClusterNode Z*) { default { 1 } }', '0'],
  ["$null | % { 'once' }; (1, $null | measure).Count", 'once\n1'],
  ['$x = 1; & { "[$local:x]" }; $VerbosePreference', '[]\nSilentlyContinue'],
  ['function f([ValidateScript({ $_ -gt 1 })]$n) { $n }; f 2', '2'],
  ["function f([Parameter(Mandatory)][AllowEmptyString()][string]$s) { 1 }; f ''", '1'],
  [
    '$g = icm B { Get-ClusterGroup FS1 }; $null = Move-ClusterGroup FS1 B; $g.OwnerNode; $g.PSComputerName',
    'A\nB',
  ],
  ['$h = @{ n = 1 }; icm B { param($p) $p.n = 2; ($using:h).n = 3 } -Args $h; $h.n', '1'],
  ['$env:X = 1; icm B { "[$env:X]"; $env:X = 2; $env:X; exit }; $env:X', '[]\n2\n1'],
  ['icm B { [pscustomobject]@{ n = 1 } } -HideComputerName', 'n\n-\n1'],
  [
    '1, 2 | % { (New-Item C:\\Out\\Logs -Type Directory -Force).Name }; Test-Path C:\\Out',
    'Logs\nLogs\nTrue',
  ],
  ['Set-Content a.txt 1 -Force; (New-Item a.txt -Force).Name; @(cat a.txt).Count', 'a.txt\n0'],
  ['$null = Move-ClusterGroup FS1 B; icm CLUSTER, FS1 { $env:COMPUTERNAME }', 'A\nB'],
  ['(icm FS1 { Get-Cluster }).PSComputerName; (Get-Service ClusSvc -cn FS1).Status', 'FS1\nRunning'],
  [
    "$null = Stop-ClusterNode B; (Get-WinEvent System -cn B | ? Message -like '*entered the stopped*').Id",
    '7036',
  ],
  ["(Get-WinEvent System | ? Message -like '*Cluster Service service entered the running*').Id", '7036'],
  ['$null = Suspend-ClusterNode A; (Get-ClusterNode | select State | sort State).State', 'Up\nPaused'],
  ['$null = Stop-ClusterGroup FS1; (Get-ClusterGroup | sort State -Descending)[0].Name', 'FS1'],
  ["'Up', 'Down' | sort", 'Down\nUp'],
  ['$null = Suspend-ClusterNode A; (Get-ClusterNode).State | sort', 'Up\nPaused'],
  ['(Get-ClusterNetwork | where Role -eq 3).Role; [int](Get-ClusterNode A).State', 'ClusterAndClient\n0'],
  ['$s = (Get-ClusterNode A).State, (Get-ClusterNetwork)[0].State; $s -eq "Up"; $s.value__', 'Up\nUp\n0\n3'],
  ['$g = icm B { Get-ClusterGroup FS1 }; $g.OwnerNode; $g.State -is [string]', 'A\nTrue'],
  ['$null -eq (icm B { Get-ClusterGroup FS1 }).OwnerNode.Name', 'True'],
  ["@(Get-ClusterGroup | where ResourceType -eq 'File Server').Count", '0'],
  ["$null -eq (Get-Cluster).constructor; $null -eq ''.__proto__", 'True\nTrue'],
  [
    '$h = Get-ClusterNode | group State -AsHashTable; $h.Up.Count; $h[(Get-ClusterNode A).State].Count',
    '0\n2',
  ],
  ['(Get-ClusterNode | group State -AsHashTable -AsString).Up.Count', '2'],
  [
    "'B', 'A' | % { Move-ClusterGroup FS1 $_ }",
    'Name OwnerNode State\n---- --------- -----\nFS1  B         Online\nFS1  A         Online',
  ],
  [
    "'B', 'A' | % { Move-ClusterGroup FS1 $_ } | select -First 1 | Out-Null; (Get-ClusterGroup FS1).OwnerNode",
    'B',
  ],
  ['Set-Content a.txt 1, 2; (cat a.txt -Raw) -eq "1`r`n2`r`n"; (1 | Out-String).Length', 'True\n3'],
  ["dir C:\\Windows\\Cluster | find /c 'Reports'", '1'],
  ['(Get-NetAdapter -InterfaceAlias private -Session B).Status', 'Up'],
  ['(Test-NetConnection -RemoteAddress DC -RemotePort 445).TcpTestSucceeded', 'True'],
  ['Stop-ClusterNode B -wi', 'What if: Stop-ClusterNode would run on B.'],
  ['Invoke-Command { 1 }; (Get-Cluster | Get-Member Dom*).Name', '1\nDomain'],
  ['(Get-ClusterGroup FS1).Priority', '2000'],
  ["(Get-Date '2022-03-09 18:00').DateTime", 'Wednesday, March 9, 2022 6:00:00 PM'],
])('%s prints its result', (line, output) => {
  expect(openPowerShell().type(line)).toBe(output);
});

test.each([
  ['Stop-ClusterNode B; if (1) { ) }', 'Nothing was run'],
  ['PS C:\\> Stop-ClusterNode B', 'copied prompt'],
  ['Stop-ClusterNode B | Export-Clixml', 'Export-Clixml : This command is not simulated'],
  ['try { Get-VM } catch {}; Stop-ClusterNode B', 'Get-VM : This command is not simulated'],
  ['Get-ClusterNode Z -ErrorAction Stop; Stop-ClusterNode B', 'not found'],
  ['Stop-ClusterNode $misspelled', 'Specify a value for -Name'],
  ['Get-Process', 'not simulated. Use this instead: tasklist'],
  ['Get-ClustreNode', 'misspelled'],
  ['cluster.exe node', 'not available'],
  ['Get-Cluster | eseutil', 'not available'],
  ['dir | select Name', 'file objects that dir returns are not simulated'],
  ['(dir).Count', 'file objects that dir returns are not simulated'],
  ['Get-ClusterNode | ft | measure', 'Formatted output'],
  ['Get-ClusterNode | where SerialNumber -eq 1', "'SerialNumber' is not simulated"],
  ['(Get-ClusterGroup).PreferredSite', 'not simulated'],
  ['(Get-NetAdapter).LinkSpeed', 'not simulated'],
  ['([pscustomobject]@{ a = 1 }).PSObject', 'not simulated'],
  ['@{}.IsReadOnly', 'not simulated'],
  ["'a'.ToUpper", 'not simulated'],
  ["'abc'.Replace('a')", 'number of arguments (1)'],
  ["'abc'.Contains()", 'number of arguments (0)'],
  ['[math]::Max(1)', 'number of arguments (1)'],
  ["'a' -match '(a)?(?(1)b|c)'", 'not simulated'],
  ["'a' -like '[a'", 'wildcard pattern'],
  ['(Get-ClusterNode).NodeWeight = 0', 'Use ForEach-Object'],
  ['(Get-ClusterNode A).Weight = 0', "no property named 'Weight'"],
  ['Set-ClusterOwnerNode A -Group FS1', 'No positional parameter'],
  ['Test-Connection A B', '-Source is not simulated'],
  ["'a' | where Length -ceq 1", '-CEQ is not simulated'],
  ['Set-ClusterQuorum -DiskOnly Q', '-DiskOnly is not simulated'],
  ['Set-ClusterQuorum -Node', 'ambiguous'],
  ['Set-ClusterQuorum -NoWitness -CloudWitness', 'exactly one'],
  ['Start-ClusterNode -fq -pq', 'exactly one'],
  ['Resume-ClusterNode A Later', 'Immediate, NoFailback, Policy'],
  ['Get-ClusterGroup Cluster Group', 'quotes'],
  ['Get-ClusterNode -Cluster Other', 'not the name of a cluster'],
  ['Get-ClusterGroup | Stop-ClusterNode', 'pipeline input'],
  ['Move-ClusterGroup FS*', 'not found'],
  ['Add-ClusterFileServerRole FS2', '-Storage'],
  ['New-Cluster CN=C1,DC=corp', 'Distinguished names are not simulated'],
  ['(Get-ClusterNode A).DynamicWeight = 0', 'read-only'],
  ['(Get-ClusterNode A).NodeWeight = 2', 'from 0 to 1'],
  ['(Get-Cluster).CrossSubnetDelay', 'not simulated'],
  ['net start clussvc /resetquorumlog', '3506'],
  ['wusa C:\\Updates\\other.msu /quiet', 'file'],
  ['(Get-ClusterNode A).State + 1', 'not simulated'],
  ["function f([Parameter(Mandatory)][string]$s) { Stop-ClusterNode B }; f ''", 'Specify a value for -s'],
  ['function f([ValidateNotNullOrEmpty()]$s) { Stop-ClusterNode B }; f @()', 'Specify a value for -s'],
  ['function f([ValidateScript({ $_ -gt 1 })]$n) { Stop-ClusterNode B }; f 1', 'not a valid value'],
  ['$misspelled | Stop-ClusterNode', 'pipeline input'],
  ['Get-ClusterNode | select Name | select -ExpandProperty State', "no property named 'State'"],
  ['Get-ClusterNode | select Name | measure NodeWeight -Sum', "no property named 'NodeWeight'"],
  ['try { 1 / 0 } catch { $_.Exception.GetType() }', 'not simulated'],
  ['$env:ProgramData', 'not simulated'],
  ['$PSCommandPath', 'not simulated'],
  ['$private:x = 1', 'not simulated'],
  ['New-Item C:\\Windows -ItemType Directory', 'already exists'],
  ['function f([bool]$Stop) { if ($Stop) { Stop-ClusterNode B } }; f false', 'to the type Boolean'],
  ['try { New-Object Version(1, 2) } catch {}; Stop-ClusterNode B', '-ArgumentList is not simulated'],
  ['Move-ClusterGroup FS1 CLUSTER', 'No computer named CLUSTER'],
])('%s fails without changing anything', (line, message) => {
  const { type, world, runStep } = openPowerShell();
  const before = world();
  expect(type(line)).toContain(message);
  expect(runStep({ run: line })).toContain('failed');
  expect(world()).toBe(before);
});

test.each([
  ['Suspend-ClusterNode -Drain:$false -Confirm:$false', { type: 'pauseNode', node: 'A' }],
  ['Suspend-ClusterNode -Name a b -Drain', { type: 'drainNode', node: 'A', to: 'B' }],
  ['Suspend-ClusterNode -Target:B -ForceDrain', { type: 'drainNode', node: 'A', to: 'B', force: true }],
  ['Resume-ClusterNode B policy', { type: 'resumeClusterNode', node: 'B', failback: 'policy' }],
  ['Start-ClusterNode –Node "B" –FixQuorum', { type: 'startClusterNode', node: 'B', mode: 'forceQuorum' }],
  ['Start-ClusterNode -cq', { type: 'startClusterNode', node: 'A', clearQuarantine: true }],
  ['net start clussvc /forcequorum', { type: 'startClusterNode', node: 'A', mode: 'forceQuorum' }],
  ['sc.exe start clussvc /pq', { type: 'startClusterNode', node: 'A', mode: 'preventQuorum' }],
  ['Get-Cluster | Stop-Cluster -Confirm:$false', { type: 'stopCluster' }],
  ['Stop-Cluster -cf:$false', { type: 'stopCluster' }],
  ['Test-Cluster B -Ignore storage', { type: 'validateCluster', nodes: ['B'], ignore: ['Storage'] }],
])('%s submits its command', (line, command) => {
  expect(commandsForLine(openPowerShell().world(), line, 'A')).toEqual([command]);
});

test('a backtick or a trailing pipe continues the line', () => {
  expect(openPowerShell().type('Get-ClusterNode `', '  -Name B |', 'fl Id')).toBe('Id : 2');
});

test.each([
  ['Get-ClusterNode Z; Get-Cluster | findstr CLUSTER', false],
  ['Get-ClusterNode Z | findstr Z', false],
  ['hostname | findstr z; hostname', true],
  ['hostname | findstr z; Get-Cluster', false],
  ['Stop-Cluster', false],
  ['Get-Cluster "x', false],
  ['reg add HKLM\\Software\\Lab /v X /d 1; reg delete HKLM\\Software\\Lab /v X', false],
  ['Start-Cluster; Start-ClusterNode; Start-ClusterGroup FS1; Start-ClusterResource "IP (FS1)"', true],
  ['Stop-ClusterNode B; Stop-ClusterNode B; (Get-ClusterNode B).State | findstr Down', true],
  ['Suspend-ClusterNode -Drain; (Get-ClusterNode A).DrainStatus | findstr Completed', true],
  ['(Suspend-ClusterNode -Drain -Wait).DrainStatus | findstr InProgress', true],
])('the scenario step %s succeeds: %s', (run, succeeds) => {
  expect(openPowerShell().runStep({ run }) === null).toBe(succeeds);
});

test.each([
  ['Get-Cluster | suspend-clustern', 'Get-Cluster | Suspend-ClusterNode'],
  ['Suspend-ClusterNode -t', 'Suspend-ClusterNode -TargetNode'],
  ['Resume-ClusterNode A i', 'Resume-ClusterNode A Immediate'],
  ['Start-ClusterResource "file sh', 'Start-ClusterResource "File Share Witness"'],
  ['Get-ClusterNode | ft Name,dy', 'Get-ClusterNode | ft Name,DynamicWeight'],
  ['Get-ClusterNode | where State -eq ', 'Get-ClusterNode | where State -eq Up'],
  ['(Get-Cluster).w', '(Get-Cluster).WitnessDynamicWeight'],
  ['cls; wusa C:\\Updates\\k', 'cls; wusa C:\\Updates\\KB5099001.msu'],
])('Tab completes %s', (line, completed) => {
  const { before, choices } = powerShell.complete(openPowerShell().world(), line, initialShellState('A'));
  expect(choices.map((choice) => before + choice)).toEqual([completed]);
});

test('the programs print nothing about Windows Server 2003 or Exchange', () => {
  const { type } = openPowerShell();
  const queries = [
    'net start',
    'net group /domain',
    'dir /s',
    'type C:\\Windows\\Cluster\\Reports\\Cluster.log',
  ];
  for (const line of [...programNames.flatMap((name) => [name, `${name} /?`]), ...queries])
    expect(type(line), line).not.toMatch(/\b200[35]\b|\.3790|exchange|mail|smtp|\bevs|service pack|\{\{/i);
});

test.each([
  ['net start', /Remote Desktop Services.*Windows Update/s, /Automatic Updates|Terminal Services|Browser/],
  ['sc query clussvc', /^sc : .*Set-Content.*sc\.exe/s, /RUNNING|\{\{/],
  ['sc.exe query clussvc', /RUNNING/, /WARNING/],
  ['ipconfig', /IPv4 Address/, /IP Address/],
  ['type C:\\Windows\\Cluster\\Reports\\Cluster.log', /\[RCM\]/, /\[[FR]M\]/],
  ['dir C:\\Windows\\Cluster', /Reports/, /cluster\.log/i],
  ['Move-ClusterGroup FS1; net view \\\\FS1', /^Data$/m, /no entries/],
  ['net view \\\\A', /no entries/, /Data/],
  ['dir \\\\FS1\\Data', /Directory of/, /cannot/],
])('%s describes a current server', (line, expected, unexpected) => {
  const output = openPowerShell().type(line);
  expect(output).toMatch(expected);
  expect(output).not.toMatch(unexpected);
});
