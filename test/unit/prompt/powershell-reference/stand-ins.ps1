# Stand-ins for the cluster of openPowerShell() in powershell-support.ts.
$env:COMPUTERNAME = 'A'
function New-StandIn($Properties) {
    [pscustomobject]$Properties | Add-Member ScriptMethod ToString { $this.Name } -Force -PassThru
}
$standInNodes = 'A', 'B' | ForEach-Object { New-StandIn ([ordered]@{ Name = $_; State = 'Up'; Type = 'Node'; NodeWeight = 1 }) }
$standInGroups = 'Available Storage', 'Cluster Group', 'FS1' |
    ForEach-Object { New-StandIn ([ordered]@{ Name = $_; OwnerNode = $standInNodes[0]; State = 'Online' }) }
function Select-StandIn($Objects, $Names) {
    foreach ($name in $Names) {
        $found = $Objects | Where-Object Name -like $name
        if ($found) { $found } elseif ($name -notmatch '\*') { Write-Error "$name was not found." }
    }
}
function Get-ClusterNode { [CmdletBinding()] param([string[]]$Name = '*') Select-StandIn $standInNodes $Name }
function Get-ClusterGroup { [CmdletBinding()] param([string[]]$Name = '*') Select-StandIn $standInGroups $Name }
