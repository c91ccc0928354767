import { capitalize, formatPortLabel } from '#content';
import type { PortId, World } from '#domain';
import { findServiceByName } from '#domain/selectors';
import type { FailedPart, Trial } from '#session';
import type { Wording } from './wording.ts';

/** A line of text, and a second line that elaborates on it. */
interface Description {
  readonly text: string;
  readonly detail: string | null;
}

/** An outage that starts later than this is reported as a delayed effect, such as an empty UPS battery. */
const DELAYED_AFTER_MS = 120_000;

/** Returns the values for a progress or summary message. `total` includes the trials that have yet to run. */
export const countTrials = (trials: readonly Trial[], total = trials.length) => ({
  done: trials.length,
  total,
  recovered: trials.filter(({ recovered }) => recovered).length,
});

/** Returns a port's display name, such as `NODE1 · NIC1`. */
export function formatPortName(world: World, id: PortId): string {
  const port = world.entities.port[id];
  const device = port === undefined ? undefined : world.entities.device[port.device];
  return port === undefined || device === undefined ? id : `${device.name} · ${port.label}`;
}

export function describePart(world: World, part: FailedPart, { translate: t }: Wording): Description {
  if (part.kind === 'cable') {
    const ends = { from: formatPortName(world, part.from), to: formatPortName(world, part.to) };
    return {
      text: t(`failure-test:part.cable.${part.cableKind}`, {}),
      detail: t('failure-test:part.ends', ends),
    };
  }
  if (part.kind === 'site') return { text: t('failure-test:part.site', part), detail: null };
  if (part.kind === 'part') return { text: capitalize(formatPortLabel(part.name, t)), detail: null };
  if (part.kind !== 'disk') return { text: part.name, detail: null };
  const name = part.letter.length === 1 ? `${part.letter}:` : part.letter;
  return { text: t('failure-test:part.disk', { name }), detail: null };
}

/** Names a part in one line. */
export function formatPart(world: World, part: FailedPart, wording: Wording): string {
  const { text, detail } = describePart(world, part, wording);
  return detail === null ? text : `${text} ${detail}`;
}

function formatLastingOutage(
  world: World,
  { outages }: Trial,
  { translate: t, formatDuration }: Wording,
): string {
  const total = outages.filter(
    ({ evs, users, recovered }) => !recovered && users === findServiceByName(world, evs)?.users,
  );
  if (total.length === 0) return t('failure-test:result.degraded', {});
  const startsAfterMs = Math.min(...total.map((outage) => outage.startsAfterMs));
  return startsAfterMs > DELAYED_AFTER_MS
    ? t('failure-test:result.downLater', { duration: formatDuration(startsAfterMs) })
    : t('failure-test:result.down', {});
}

function summarizeOutages(
  outages: Trial['outages'],
  { translate: t, formatNumber, formatDuration }: Wording,
) {
  const servers = outages.map(({ evs }) => evs).join(', ');
  const count = outages.reduce((sum, { users }) => sum + users, 0);
  const who =
    count === 0
      ? t('failure-test:result.mailDelayed', { servers })
      : t('failure-test:result.users', { servers, count, users: formatNumber(count) });
  const duration = formatDuration(Math.max(...outages.map(({ durationMs }) => durationMs)));
  const lostUserMs = outages.reduce((sum, outage) => sum + outage.lostUserMs, 0);
  return { who, duration, loss: formatNumber(Math.round(lostUserMs / 60_000)) };
}

/** States whether service returned, and who lost it for how long. */
export function describeResult(
  world: World,
  trial: Trial,
  wording: Wording,
): Description & { readonly tone: 'good' | 'warning' | 'alarm' } {
  const t = wording.translate;
  const { outages, recovered } = trial;
  if (outages.length === 0)
    return { tone: 'good', text: t('failure-test:result.unaffected', {}), detail: null };
  if (recovered) {
    const values = summarizeOutages(outages, wording);
    const detail = t('failure-test:result.loss', values);
    return { tone: 'warning', text: t('failure-test:result.recovers', values), detail };
  }
  const ended = outages.filter((outage) => outage.recovered);
  const ongoing = outages.filter((outage) => !outage.recovered);
  const includesDelay = ongoing.some(({ users, weightedUsers }) => users > 0 && weightedUsers > users);
  const lasting = t(
    `failure-test:result.${includesDelay ? 'lossWithDelay' : 'lossWithin'}`,
    summarizeOutages(ongoing, wording),
  );
  const detail =
    ended.length === 0
      ? lasting
      : t('failure-test:result.othersRecover', { lasting, ...summarizeOutages(ended, wording) });
  return { tone: 'alarm', text: formatLastingOutage(world, trial, wording), detail };
}
