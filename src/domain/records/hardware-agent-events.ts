import type { WindowsEventCatalog } from './windows-event-definition.ts';

const storageAgent = { source: 'StorageAgent', log: 'System', loggedOn: 'cluster' } as const;
const serverAgent = { source: 'ServerAgent', log: 'System', loggedOn: 'node' } as const;
const powerAgent = { source: 'PowerAgent', log: 'System', loggedOn: 'cluster' } as const;

const isShared = ({ node }: { readonly node: string }): boolean => node === '';
const isSharedSlot = (data: { readonly node: string; readonly part: string }): boolean =>
  isShared(data) && !data.part.endsWith('/cable');

const partFailure = [
  { eventId: 3120, ...storageAgent, level: 'error', when: isShared },
  { eventId: 3120, ...serverAgent, level: 'error' },
] as const;

/** The events of the vendors' management agents (HW-42). Each vendor has its own, so the sources and IDs are [SIM]. */
export const hardwareAgentEvents = {
  'part.failed': partFailure,
  'part.inputLost': partFailure,
  'part.inputRestored': [
    { eventId: 3124, ...storageAgent, level: 'information', when: isShared },
    { eventId: 3124, ...serverAgent, level: 'information' },
  ],
  'array.linkLost': [{ eventId: 3120, ...storageAgent, level: 'error' }],
  'mirror.copyStale': [{ eventId: 3111, ...storageAgent, level: 'warning' }],
  'mirror.copyFailed': [{ eventId: 3111, ...storageAgent, level: 'warning' }],
  'team.linkDown': [{ eventId: 3120, ...serverAgent, level: 'error' }],
  'part.predictive': [{ eventId: 3121, ...storageAgent, level: 'warning' }],
  'part.removed': [{ eventId: 3122, ...storageAgent, level: 'information', when: isSharedSlot }],
  'part.installed': [{ eventId: 3123, ...storageAgent, level: 'information', when: isSharedSlot }],
  'raid.degraded': [{ eventId: 3111, ...storageAgent, level: 'warning' }],
  'raid.rebuilding': [{ eventId: 3112, ...storageAgent, level: 'information' }],
  'raid.healthy': [{ eventId: 3113, ...storageAgent, level: 'information' }],
  'raid.failed': [{ eventId: 3114, ...storageAgent, level: 'error' }],
  'ups.onBattery': [{ eventId: 3130, ...powerAgent, level: 'warning' }],
  'ups.utilityLost': [{ eventId: 3134, ...powerAgent, level: 'warning' }],
  'ups.powerRestored': [{ eventId: 3131, ...powerAgent, level: 'information' }],
  'power.overloaded': [{ eventId: 3132, ...powerAgent, level: 'warning' }],
  'breaker.tripped': [{ eventId: 3133, ...powerAgent, level: 'error' }],
} as const satisfies WindowsEventCatalog;
