/** The faults of the troubleshooting cases that a year can bring. */
export type YearFaultKind =
  | 'hang'
  | 'serviceCrash'
  | 'filterDriver'
  | 'offloading'
  | 'webHang'
  | 'controllerRestart'
  | 'dnsServer'
  | 'firewall'
  | 'memoryFragmented'
  | 'passwordChanged'
  | 'staleRecord'
  | 'staticWins'
  | 'objectDeleted'
  | 'letterTaken'
  | 'backEndSsl'
  | 'dataDriveFull'
  | 'oldServer'
  | 'storeLeftDismounted'
  | 'tapeDrive';

export const changeKinds = ['windowsUpdates', 'servicePack', 'powerWork', 'newPassword'] as const;

export type ChangeKind = (typeof changeKinds)[number];
