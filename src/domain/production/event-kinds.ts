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

export const changeKinds = ['windowsUpdates', 'servicePack', 'powerWork', 'newPassword', 'firmware'] as const;

export type ChangeKind = (typeof changeKinds)[number];

/** The failures that strike a particular kind of equipment. */
export const threatKinds = [
  'power',
  'site',
  'device',
  'activeNode',
  'standbyNode',
  'driveWarning',
  'drive',
  'supply',
  'networkCard',
] as const;

export type ThreatKind = (typeof threatKinds)[number];

/** The events whose subject the seed draws. */
export const drawnKinds = ['hardware', 'software', 'proposal'] as const;

/** The circumstances that make a year easier, and that its result therefore shows. */
export const yearMarks = ['retried', 'chosenSeed'] as const;

export type YearMark = (typeof yearMarks)[number];
