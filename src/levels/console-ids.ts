/**
 * The console IDs that a level can list in `tools`. Each is also the console's folder name. The consoles are
 * defined in `src/consoles/consoles.ts`.
 */
export const consoleIds = [
  'cluster-administrator',
  'event-viewer',
  'cluster-log',
  'services',
  'command-prompt',
  'network-connections',
  'disk-management',
  'users-and-computers',
  'exchange-setup',
  'exchange-service-pack',
  'exchange-system-manager',
  'task-manager',
  'windows-components',
  'service-pack',
  'date-and-time',
  'system-properties',
  'iscsi-initiator',
  'nlb-manager',
  'backup',
  'computer-management',
  'local-security-policy',
  'group-policy',
  'windows-setup',
  'dns',
  'add-remove-programs',
  'goexchange',
  'goexchange-setup',
  'cluster-recovery',
  'iis-manager',
  'switch-and-router',
  'failover-cluster-manager',
  'powershell',
] as const;

export type ConsoleId = (typeof consoleIds)[number];
