/** Rejection and warning codes for name resolution, other software on the nodes, and NLB on the network. */
export const nameAndSoftwareReasonCodes = [
  'nameServer.unreachable',
  'nameServer.dnsStopped',
  'nameServer.noDnsRecord',
  'nameServer.noStaticMapping',
  'oldServer.notResponding',
  'scanner.notInstalled',
  'software.restartRequired',
  'store.outOfMemory',
  'protocol.hostHeaderInvalid',
  'protocol.noHostHeaders',
  'protocol.noSiteOnNode',
  'protocol.iisClustered',
  'nlb.macAddressChanges',
] as const;
