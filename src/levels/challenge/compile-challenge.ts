import {
  type Catalog,
  type ChallengeRules,
  emptyDesignSheet,
  type Reliability,
  type TimingProfile,
} from '#domain';
import { reportIfUnknownName } from '../compile-script.ts';
import type { LevelErrorCollector } from '../level-error.ts';
import type { LevelFile } from '../level-schema.ts';
import { durationToMs } from '../units.ts';
import type { ChallengeFile } from './challenge-schema.ts';
import { defaultCatalog } from './default-catalog.ts';

type Overrides = ChallengeFile['catalog']['siteLink'];

function override<T extends Reliability>(defaults: T, { repair, ...numbers }: Overrides = {}): T {
  return { ...defaults, ...numbers, ...(repair === undefined ? {} : { repairMs: durationToMs(repair) }) };
}

/** Lists only the parts that the level has or offers. */
function compileCatalog({ devices, shelf }: LevelFile, { catalog, siteFailure }: ChallengeFile): Catalog {
  const models = [...(shelf?.devices ?? []), ...devices].map(({ model }) => model);
  return {
    ...defaultCatalog,
    devices: Object.fromEntries(
      models.map((model) => [model, override(defaultCatalog.devices[model], catalog[model])]),
    ),
    cards: Object.fromEntries((shelf?.cards ?? []).map(({ card }) => [card, defaultCatalog.cards[card]])),
    siteLink: override(defaultCatalog.siteLink, catalog.siteLink),
    site: override(defaultCatalog.site, siteFailure),
  };
}

export function compileChallenge(level: LevelFile, challenge: ChallengeFile): ChallengeRules {
  const {
    virtualServers,
    maintenance,
    catalog: _catalog,
    siteFailure: _siteFailure,
    year: _year,
    ...limits
  } = challenge;
  return {
    ...limits,
    maintenance: maintenance.map(({ device, eachNode, ...state }) => ({
      ...state,
      ...(device && { device }),
      ...(eachNode && { eachNode }),
    })),
    sheet: { ...emptyDesignSheet, virtualServers },
    catalog: compileCatalog(level, challenge),
  };
}

function toMean([low, high]: TimingProfile['logReplayMs']): TimingProfile['logReplayMs'] {
  const mean = Math.round((low + high) / 2);
  return [mean, mean];
}

const toMeans = (ranges: TimingProfile['onlineMs']): TimingProfile['onlineMs'] =>
  Object.fromEntries(Object.entries(ranges).map(([type, range]) => [type, toMean(range)]));

/** Expected downtime uses mean durations. Random ones would depend on the order in which disks are named. */
export const withMeanDurations = (timing: TimingProfile): TimingProfile => ({
  ...timing,
  onlineMs: toMeans(timing.onlineMs),
  offlineMs: toMeans(timing.offlineMs),
  logReplayMs: toMean(timing.logReplayMs),
});

/** The keys that describe a running cluster. In a challenge, the build creates the cluster instead. */
const conflictingKeys = [
  'past',
  'twists',
  'causes',
  'constraints',
  'plan',
  'mailboxes',
  'frontEnds',
] as const;

/** Checks the rules that distinguish a design challenge from any other level. */
export function checkChallenge(level: LevelFile, errors: LevelErrorCollector): void {
  const { challenge, objectives, computers, shelf } = level;
  const submissions = objectives.filter(({ need }) => need.kind === 'designSubmitted').length;
  if (challenge === undefined) {
    if (submissions > 0) errors.add(['level'], 'key.missing', { key: 'challenge' });
    if (computers.length === 0 && shelf === undefined)
      errors.add(['level', 'computers'], 'challenge.noComputers', {});
    return;
  }
  if (submissions !== 1 || objectives.length > 1)
    errors.add(['level', 'objectives'], 'challenge.objective', {});
  if (shelf === undefined) errors.add(['level'], 'key.missing', { key: 'shelf' });
  const conflicts = [
    ...conflictingKeys.filter((key) => level[key] !== undefined),
    ...(['faults', 'colleagues', 'disks'] as const).filter((key) => level[key].length > 0),
  ];
  for (const key of conflicts) errors.add(['level', key], 'challenge.conflict', { key });
  checkDeviceNames(level, challenge, errors);
}

function checkDeviceNames(
  { devices }: LevelFile,
  challenge: ChallengeFile,
  errors: LevelErrorCollector,
): void {
  const names = devices.map(({ name }) => name);
  const check = (name: string, ...path: readonly (string | number)[]) =>
    reportIfUnknownName(name, names, 'device', ['level', 'challenge', ...path], errors);
  for (const [index, { device, eachNode }] of challenge.maintenance.entries()) {
    if (device !== undefined) check(device, 'maintenance', index, 'device');
    if (device !== undefined && eachNode)
      errors.add(['level', 'challenge', 'maintenance', index], 'value.rule', {
        rule: 'Specify either device or eachNode.',
      });
  }
}
