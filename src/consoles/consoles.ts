import type { ConsoleId } from '#levels';
import { type IconName, type LazyView, lazyView } from '#ui';
import type { ConsoleProps } from './shared/console-props.ts';

/** The Start menu folders that can contain consoles, in order. */
export const startMenuFolders = [
  'administrativeTools',
  'microsoftExchange',
  'goexchange',
  'accessories',
  'systemTools',
  'controlPanel',
  'windowsCd',
  'exchangeCd',
] as const;

export type StartMenuFolder = (typeof startMenuFolders)[number];

/** A console's icon, Start menu folder, initial window size and lazily loaded component. */
export interface ConsoleEntry {
  readonly icon: IconName;
  readonly folder: StartMenuFolder;
  /** Whether the console also has a desktop icon. */
  readonly onDesktop?: true;
  readonly width: number;
  readonly height: number;
  /** The console component, lazily loaded from a separate chunk. */
  readonly load: LazyView<ConsoleProps>;
}

/**
 * The console registry. Each console is a named export of `<id>/<id>.tsx` that accepts {@link ConsoleProps}.
 * The desktop provides the window and title bar, using the translation key `desktop.console.<id>` for the
 * title.
 */
export const consoleRegistry: Readonly<Record<ConsoleId, ConsoleEntry>> = {
  'cluster-administrator': {
    icon: 'cluster',
    folder: 'administrativeTools',
    onDesktop: true,
    width: 820,
    height: 540,
    load: lazyView(
      async () => (await import('./cluster-administrator/cluster-administrator.tsx')).ClusterAdministrator,
    ),
  },
  'failover-cluster-manager': {
    icon: 'cluster',
    folder: 'administrativeTools',
    width: 960,
    height: 560,
    load: lazyView(
      async () =>
        (await import('./failover-cluster-manager/failover-cluster-manager.tsx')).FailoverClusterManager,
    ),
  },
  'event-viewer': {
    icon: 'events',
    folder: 'administrativeTools',
    width: 960,
    height: 480,
    load: lazyView(async () => (await import('./event-viewer/event-viewer.tsx')).EventViewer),
  },
  'cluster-log': {
    icon: 'document',
    folder: 'accessories',
    width: 860,
    height: 480,
    load: lazyView(async () => (await import('./cluster-log/cluster-log.tsx')).ClusterLogViewer),
  },
  services: {
    icon: 'services',
    folder: 'administrativeTools',
    width: 860,
    height: 480,
    load: lazyView(async () => (await import('./services/services.tsx')).ServicesConsole),
  },
  'command-prompt': {
    icon: 'prompt',
    folder: 'accessories',
    onDesktop: true,
    width: 800,
    height: 460,
    load: lazyView(async () => (await import('./command-prompt/command-prompt.tsx')).CommandPrompt),
  },
  powershell: {
    icon: 'prompt',
    folder: 'accessories',
    width: 800,
    height: 460,
    load: lazyView(async () => (await import('./powershell/powershell.tsx')).PowerShell),
  },
  'network-connections': {
    icon: 'network',
    folder: 'controlPanel',
    width: 680,
    height: 440,
    load: lazyView(
      async () => (await import('./network-connections/network-connections.tsx')).NetworkConnections,
    ),
  },
  'disk-management': {
    icon: 'storage',
    folder: 'administrativeTools',
    width: 760,
    height: 500,
    load: lazyView(async () => (await import('./disk-management/disk-management.tsx')).DiskManagement),
  },
  'users-and-computers': {
    icon: 'users',
    folder: 'administrativeTools',
    width: 720,
    height: 460,
    load: lazyView(
      async () => (await import('./users-and-computers/users-and-computers.tsx')).UsersAndComputers,
    ),
  },
  'exchange-setup': {
    icon: 'exchange',
    folder: 'exchangeCd',
    width: 620,
    height: 460,
    load: lazyView(async () => (await import('./exchange-setup/exchange-setup.tsx')).ExchangeSetup),
  },
  'exchange-service-pack': {
    icon: 'exchange',
    folder: 'exchangeCd',
    width: 620,
    height: 460,
    load: lazyView(
      async () =>
        (await import('./exchange-service-pack/exchange-service-pack.tsx')).ExchangeServicePackSetup,
    ),
  },
  'exchange-system-manager': {
    icon: 'exchange',
    folder: 'microsoftExchange',
    width: 820,
    height: 520,
    load: lazyView(
      async () =>
        (await import('./exchange-system-manager/exchange-system-manager.tsx')).ExchangeSystemManager,
    ),
  },
  goexchange: {
    icon: 'maintenance',
    folder: 'goexchange',
    width: 820,
    height: 520,
    load: lazyView(async () => (await import('./goexchange/goexchange.tsx')).GoExchangeConsole),
  },
  'goexchange-setup': {
    icon: 'settings',
    folder: 'goexchange',
    width: 580,
    height: 460,
    load: lazyView(async () => (await import('./goexchange-setup/goexchange-setup.tsx')).GoExchangeSetup),
  },
  'task-manager': {
    icon: 'load',
    folder: 'accessories',
    width: 520,
    height: 640,
    load: lazyView(async () => (await import('./task-manager/task-manager.tsx')).TaskManager),
  },
  'windows-components': {
    icon: 'settings',
    folder: 'controlPanel',
    width: 580,
    height: 560,
    load: lazyView(
      async () => (await import('./windows-components/windows-components.tsx')).WindowsComponentsWizard,
    ),
  },
  'service-pack': {
    icon: 'settings',
    folder: 'windowsCd',
    width: 580,
    height: 460,
    load: lazyView(async () => (await import('./service-pack/service-pack.tsx')).ServicePackSetup),
  },
  'date-and-time': {
    icon: 'settings',
    folder: 'controlPanel',
    width: 380,
    height: 320,
    load: lazyView(async () => (await import('./date-and-time/date-and-time.tsx')).DateAndTime),
  },
  'system-properties': {
    icon: 'computer',
    folder: 'controlPanel',
    width: 440,
    height: 440,
    load: lazyView(async () => (await import('./system-properties/system-properties.tsx')).SystemProperties),
  },
  'iscsi-initiator': {
    icon: 'storage',
    folder: 'controlPanel',
    width: 520,
    height: 420,
    load: lazyView(async () => (await import('./iscsi-initiator/iscsi-initiator.tsx')).IscsiInitiatorConsole),
  },
  'nlb-manager': {
    icon: 'network',
    folder: 'administrativeTools',
    width: 760,
    height: 460,
    load: lazyView(async () => (await import('./nlb-manager/nlb-manager.tsx')).NlbManager),
  },
  backup: {
    icon: 'storage',
    folder: 'systemTools',
    width: 780,
    height: 580,
    load: lazyView(async () => (await import('./backup/backup.tsx')).BackupConsole),
  },
  'computer-management': {
    icon: 'computer',
    folder: 'administrativeTools',
    width: 700,
    height: 440,
    load: lazyView(
      async () => (await import('./computer-management/computer-management.tsx')).ComputerManagement,
    ),
  },
  'local-security-policy': {
    icon: 'key',
    folder: 'administrativeTools',
    width: 880,
    height: 460,
    load: lazyView(
      async () => (await import('./local-security-policy/local-security-policy.tsx')).LocalSecurityPolicy,
    ),
  },
  dns: {
    icon: 'domain',
    folder: 'administrativeTools',
    width: 860,
    height: 440,
    load: lazyView(async () => (await import('./dns/dns.tsx')).DnsConsole),
  },
  'add-remove-programs': {
    icon: 'settings',
    folder: 'controlPanel',
    width: 660,
    height: 340,
    load: lazyView(
      async () => (await import('./add-remove-programs/add-remove-programs.tsx')).AddRemovePrograms,
    ),
  },
  'group-policy': {
    icon: 'key',
    folder: 'administrativeTools',
    width: 880,
    height: 460,
    load: lazyView(async () => (await import('./group-policy/group-policy.tsx')).GroupPolicy),
  },
  'cluster-recovery': {
    icon: 'cluster',
    folder: 'administrativeTools',
    width: 600,
    height: 460,
    load: lazyView(async () => (await import('./cluster-recovery/cluster-recovery.tsx')).ClusterRecovery),
  },
  'iis-manager': {
    icon: 'server',
    folder: 'administrativeTools',
    width: 760,
    height: 440,
    load: lazyView(async () => (await import('./iis-manager/iis-manager.tsx')).IisManager),
  },
  'switch-and-router': {
    icon: 'network',
    folder: 'administrativeTools',
    width: 560,
    height: 460,
    load: lazyView(async () => (await import('./switch-and-router/switch-and-router.tsx')).SwitchAndRouter),
  },
  'windows-setup': {
    icon: 'computer',
    folder: 'windowsCd',
    width: 620,
    height: 470,
    load: lazyView(async () => (await import('./windows-setup/windows-setup.tsx')).WindowsSetup),
  },
};

/** Loads consoles in advance so that they still open if the browser goes offline. */
export async function preloadConsoles(ids: readonly ConsoleId[]): Promise<void> {
  await Promise.all(ids.map((id) => consoleRegistry[id].load.preload()));
}
