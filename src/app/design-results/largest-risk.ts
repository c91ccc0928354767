import type { Device, World } from '#domain';
import { isDeviceOn, rows } from '#domain/selectors';
import { formatDuration, formatNumber, formatPercent, t } from '#i18n';
import { findDeviceModel } from '#levels';
import { injectFailure, type RatedTrial } from '#session';
import { getFailureKey } from '../failure-test/trial-text.ts';
import type { DesignTest } from '../game/design-tests.ts';
import { formatPortName } from '../rack-room/port-text.ts';
import { formatDowntime } from '../shell/design-scores-text.ts';

/** An outage that starts later than this after a power failure waited for a battery to run out. */
const ON_BATTERY_MS = 60_000;
const powerKinds: readonly Device['deviceKind'][] = ['powerFeed', 'powerStrip', 'ups'];

/** Returns the world from which a trial started. */
export const findTrialWorld = (
  { states }: Pick<DesignTest, 'states'>,
  trial: RatedTrial,
): World | undefined => states.find(({ maintenance }) => maintenance?.id === trial.maintenance?.id)?.fork;

/** Sorts trials by their contribution to the expected downtime, largest first. */
export const sortByRisk = (trials: readonly RatedTrial[]): readonly RatedTrial[] =>
  trials.toSorted((a, b) => b.minutesPerYear - a.minutesPerYear);

/** Ranks failures like `sortByRisk`, but adds the downtime of each failure in all states to its worst trial. */
export function listRisks(trials: readonly RatedTrial[]): readonly RatedTrial[] {
  const risks = new Map<string, RatedTrial>();
  for (const trial of sortByRisk(trials)) {
    const worst = risks.get(getFailureKey(trial));
    const minutesPerYear = (worst?.minutesPerYear ?? 0) + trial.minutesPerYear;
    risks.set(getFailureKey(trial), { ...(worst ?? trial), minutesPerYear });
  }
  return sortByRisk([...risks.values()]);
}

/** States a failure rate as a frequency, such as "once in 4 years". */
export function formatFailureRate(perYear: number): string {
  if (perYear === 0) return t('design-results:rate.never');
  const value = perYear >= 1 ? perYear : Math.round(10 / perYear) / 10;
  const number = formatNumber(value, Number.isInteger(value) ? 0 : 1);
  return t(`design-results:rate.${perYear >= 1 ? 'often' : 'rare'}`, { count: value, number });
}

function listRunningDevices(world: World): readonly Device[] {
  return rows(world, 'device').filter(
    ({ id, deviceKind }) => isDeviceOn(world, id) && !powerKinds.includes(deviceKind),
  );
}

function explainPowerLoss(world: World, trial: RatedTrial, name: string): string {
  const startsAfterMs = Math.min(...trial.outages.map((outage) => outage.startsAfterMs));
  const survivors = listRunningDevices(injectFailure(world, trial)).map(({ id }) => id);
  const lost = listRunningDevices(world).filter(({ id }) => !survivors.includes(id));
  const hasBattery = rows(world, 'device').some(({ battery }) => battery !== undefined);
  if (lost.length === 0 || (hasBattery && startsAfterMs > ON_BATTERY_MS))
    return t('design-results:risk.battery', { name, duration: formatDuration(startsAfterMs) });
  const devices = lost.map((device) => device.name).join(', ');
  return t('design-results:risk.power', { name, devices, count: lost.length });
}

const isFrontEnd = ({ model }: { readonly model: string }): boolean =>
  findDeviceModel(model)?.isFrontEnd === true;

function classifyDevice(world: World, part: Extract<RatedTrial['part'], { kind: 'device' }>) {
  const peers = listRunningDevices(world).filter(
    (device) => device.deviceKind === part.deviceKind && isFrontEnd(device) === isFrontEnd(part),
  );
  const isOnly = peers.length === 1;
  if (isFrontEnd(part)) return isOnly ? 'onlyFrontEnd' : 'device';
  if (part.deviceKind === 'server') return isOnly ? 'onlyNode' : 'noTakeover';
  if (part.deviceKind === 'domainController') return isOnly ? 'onlyController' : 'device';
  if (part.deviceKind === 'storageArray') return isOnly ? 'onlyArray' : 'device';
  return part.deviceKind === 'fcSwitch' || part.deviceKind === 'fcHub' ? 'storagePath' : 'networkPath';
}

function explainCause(world: World, trial: RatedTrial): string {
  const { part, outages } = trial;
  const duration = formatDuration(Math.max(...outages.map(({ durationMs }) => durationMs)));
  const name =
    part.kind === 'cable'
      ? t('design-results:risk.cableName', {
          from: formatPortName(world, part.from),
          to: formatPortName(world, part.to),
        })
      : part.kind === 'disk'
        ? t('design-results:risk.diskName', { letter: part.letter })
        : part.name;
  const isPower =
    part.kind === 'cable'
      ? part.cableKind === 'power'
      : part.kind === 'device' && powerKinds.includes(part.deviceKind);
  if (trial.recovered) return t('design-results:risk.recovers', { name, duration });
  if (isPower) return explainPowerLoss(world, trial, name);
  if (part.kind === 'device') return t(`design-results:risk.${classifyDevice(world, part)}`, { name });
  return t(`design-results:risk.${part.kind === 'site' ? 'site' : 'device'}`, { name });
}

/** Explains why a failure causes downtime, and how much. */
export function explainRisk(test: Pick<DesignTest, 'states' | 'trials'>, trial: RatedTrial): string {
  const world = findTrialWorld(test, trial);
  const total = test.trials.reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0);
  const weight = t('design-results:risk.weight', {
    rate: formatFailureRate(trial.failuresPerYear),
    downtime: formatDowntime(trial.minutesPerYear),
    share: formatPercent(trial.minutesPerYear / (total || 1), 0),
  });
  const state =
    trial.maintenance && t('design-results:risk.maintenance', { device: trial.maintenance.device });
  return [world ? explainCause(world, trial) : [], state ?? [], weight].flat().join(' ');
}
