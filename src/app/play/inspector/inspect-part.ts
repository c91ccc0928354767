import type { World } from '#domain';
import {
  findPart,
  findRaidDiskOfBay,
  findRebuild,
  getBayChartId,
  getBayOfPart,
  getNominalWatts,
  getPartLed,
  getPartState,
  getRaidProtection,
  getRaidState,
  hasRaidSet,
  isDeviceOn,
  isPartTagged,
  listInstallations,
  type Part,
  type RaidDisk,
  raidSetChartId,
} from '#domain/selectors';
import { t } from '#i18n';
import {
  formatBayAssignment,
  formatContents,
  formatLun,
  formatProgress,
  formatRaidSet,
  formatSlotLabel,
  formatWatts,
} from '../rack-room/part-text.ts';
import { fact, type Inspection, type InspectionContext, type InspectorRow, when } from './inspection.ts';

const raidTones = { Ok: 'good', Degraded: 'warning', Rebuilding: 'warning', Failed: 'alarm' } as const;

/** Describes a set's state, its redundancy and any rebuild. These are internals. */
export function describeRaidSet(world: World, disk: RaidDisk): readonly InspectorRow[] {
  const state = getRaidState(world, disk);
  const { drives, canLose } = getRaidProtection(world, disk);
  const rebuild = findRebuild(world, disk);
  const summary = t('inspector:value.raidState', {
    state: t(`room:repair.raidState.${state}`),
    drives,
    total: disk.raid.bays.length,
  });
  const nextLoss = t(`inspector:nextLoss.${canLose}`, { lun: formatLun(world, disk) });
  return [
    fact('raidState', summary, raidTones[state]),
    ...when(state !== 'Failed', fact('nextLoss', nextLoss, canLose === 'any' ? 'neutral' : 'warning')),
    ...(rebuild === undefined ? [] : [fact('rebuild', formatProgress(world, rebuild))]),
  ];
}

/** Returns the set that a bay belongs to or, for a hot spare, the set that it stands in for. */
function findServedSet(world: World, part: Part): RaidDisk | undefined {
  const bay = getBayOfPart(world, part);
  const member = bay.drive?.holds ?? bay.drive?.receives;
  const disk = member === undefined ? findRaidDiskOfBay(world, bay) : world.entities.disk[member.disk];
  return hasRaidSet(disk) ? disk : undefined;
}

/** Lists what anyone can see at the rack. */
function describeAppearance(world: World, part: Part): readonly InspectorRow[] {
  return [
    fact('contents', formatContents(world, part)),
    ...when(part.kind !== 'cable', fact('led', t(`room:repair.led.${getPartLed(world, part)}`))),
    ...when(isPartTagged(world, part), fact('tag', t('inspector:value.tag'))),
    ...(part.kind === 'drive' ? [fact('raidSet', formatBayAssignment(world, part))] : []),
  ];
}

function describeInternals(world: World, part: Part, set: RaidDisk | undefined): readonly InspectorRow[] {
  const device = world.entities.device[part.device];
  const installation = listInstallations(world).find((one) => one.part.name === part.name);
  const watts = device !== undefined && isDeviceOn(world, device.id) ? getNominalWatts(device) : 0;
  const isStandIn = set !== undefined && getBayOfPart(world, part).isSpare === true;
  return [
    ...(installation === undefined ? [] : [fact('installation', formatProgress(world, installation))]),
    ...when(part.kind === 'supply', fact('deviceDraw', formatWatts(watts))),
    ...(isStandIn ? [fact('standsInFor', formatRaidSet(world, set))] : []),
    ...(set === undefined ? [] : describeRaidSet(world, set)),
  ];
}

export function inspectPart({ world, shows }: InspectionContext, name: string): Inspection | null {
  const part = findPart(world, name);
  if (part === undefined) return null;
  const set = part.kind === 'drive' ? findServedSet(world, part) : undefined;
  const charts = [
    ...(part.kind === 'drive' ? [getBayChartId(getBayOfPart(world, part))] : []),
    ...(set === undefined ? [] : [raidSetChartId(set.id)]),
  ];
  return {
    name: `${world.entities.device[part.device]?.name} · ${formatSlotLabel(world, part)}`,
    typeName: t(`values:partKind.${part.kind}`),
    status: shows.internals ? getPartState(world, part) : null,
    charts: when(shows.internals, ...charts),
    facts: [
      ...describeAppearance(world, part),
      ...(shows.internals ? describeInternals(world, part, set) : []),
    ],
    console: null,
    page: 'hardware-repair',
  };
}
