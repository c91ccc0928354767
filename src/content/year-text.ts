import type { IncidentStatus, YearLapse } from '#domain';
import type { Translate } from '#i18n';
import type { StoryEvent } from '#session';
import {
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
} from './conduct-text.ts';
import { formatPortLabel } from './port-label.ts';
import { localizeEnumValue } from './values.ts';

/** Names an incident's fault and, unless it is shared by the whole cluster, its target. */
export function nameIncident(
  { source, faultKind, target, hit }: IncidentStatus,
  translate: Translate,
): string {
  if (source === 'change' && faultKind === 'utility') return translate('year:story.powerWork', { feed: hit });
  if (source === 'vendor') return translate('year:story.vendorService', { device: hit });
  const fault = localizeEnumValue('faultKind', faultKind, translate);
  return target.kind === 'cluster' || faultKind === 'tapeDrive'
    ? fault
    : translate('year:story.faultOn', { fault, target: formatPortLabel(hit, translate) });
}

interface Context {
  readonly translate: Translate;
  readonly formatTime: (at: number) => string;
}

function stateLapse(lapse: YearLapse, days: number, { translate, formatTime }: Context): string {
  const say = (params = {}) => translate(`year:lapse.${lapse.kind}`, { days, ...params });
  switch (lapse.kind) {
    case 'backupGap':
      return say({
        server: lapse.gap.server,
        from: formatTime(lapse.gap.from),
        to: formatTime(lapse.gap.to),
      });
    case 'unsafeAct':
      return `${formatTime(lapse.act.at)}: ${describeUnsafeAct(lapse.act, translate)}`;
    case 'usersDown':
      return say({ count: lapse.users });
    case 'weakness':
      return say({ weakness: describeWeakness(lapse.weakness, translate) });
    case 'lateRepair':
      return say({ fault: nameIncident(lapse.incident, translate) });
    case 'missedChange':
      return say({ change: translate(`year:change.${lapse.change.kind}.title`, {}) });
    default:
      return say();
  }
}

/** Returns what was wrong, and what to do instead. */
export function explainLapse(lapse: YearLapse, days: number, context: Context): readonly [string, string] {
  const { translate } = context;
  const fact = stateLapse(lapse, days, context);
  if (lapse.kind === 'unsafeAct') return [fact, describeSafePractice(lapse.act, translate)];
  if (lapse.kind === 'weakness') return [fact, describeWeaknessFix(lapse.weakness, translate)];
  return [fact, translate(`year:advice.${lapse.kind}`, {})];
}

export function nameOutage(outage: StoryEvent, translate: Translate): string {
  if (outage.kind === 'incident') return nameIncident(outage.incident, translate);
  if (outage.kind === 'change') return translate(`year:change.${outage.change.kind}.title`, {});
  return outage.kind === 'proposal'
    ? translate(`proposals:change.${outage.proposal.id}.title`, {})
    : translate(`year:story.${outage.kind}`, {});
}

function chooseAdvice(outage: StoryEvent): string {
  if (outage.kind === 'change') return 'missedChange';
  if (outage.assessment !== undefined) return `request.${outage.assessment}`;
  if (outage.kind !== 'incident') return outage.kind;
  const { proposal, source } = outage.incident;
  if (proposal !== null) return 'proposal';
  return source === 'software' ? 'restoreFirst' : 'redundancy';
}

/** Returns what an outage cost, and how to avoid it. */
export function explainOutage(outage: StoryEvent, at: number, context: Context): readonly [string, string] {
  const { translate, formatTime } = context;
  const values = {
    name: nameOutage(outage, translate),
    day: formatTime(at),
    count: Math.ceil(outage.minutes),
  };
  return [translate('year:lapse.outage', values), translate(`year:advice.${chooseAdvice(outage)}`, {})];
}
