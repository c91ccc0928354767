import type { CommandType, DomainEvent, DomainEventType, ReasonCode } from '#domain';
import type { Resources, Translate } from '#i18n';
import { commandNameKey } from './command-text.ts';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';
import { reasonMessageKey } from './reason-text.ts';
import { localizeEnumValue, localizeParams } from './values.ts';

const complete: AssertTranslated<DomainEventType, TranslationKeyOf<'timeline', 'line'>> = true;

/** Returns the translation key for an event's timeline entry. */
export function timelineMessageKey(type: DomainEventType): `timeline:line.${DomainEventType}` {
  return complete && `timeline:line.${type}`;
}

/**
 * Formats an event for the timeline. `overrides` replaces individual parameters, such as an ID with its
 * title.
 */
export function describeDomainEvent(
  event: DomainEvent,
  translate: Translate,
  overrides: Readonly<Record<string, string>> = {},
): string {
  const line = translate(timelineMessageKey(event.type), {
    ...localizeEventParams(event, translate),
    ...overrides,
  });
  // Avoid a double colon after a disk name, such as "Disk Q:".
  return line.replaceAll(':: ', ': ');
}

/** Returns an event's message parameters, with codes, states and commands localized. */
export function localizeEventParams(
  event: DomainEvent,
  translate: Translate,
): Record<string, string | number> {
  const params = localizeParams(event.data, translate);
  if (event.type === 'node.stateChanged' || event.type === 'resource.stateChanged') {
    params.from = localizeEnumValue('state', topState(event.data.from), translate);
    params.to = localizeEnumValue('state', topState(event.data.to), translate);
  }
  if (
    event.type === 'command.accepted' ||
    event.type === 'command.refused' ||
    event.type === 'colleague.acted' ||
    event.type === 'colleague.skipped'
  ) {
    params.command = translate(commandNameKey(event.data.command as CommandType), {});
  }
  if (event.type === 'command.refused') {
    params.reason = translate(reasonMessageKey(event.data.reason as ReasonCode), {});
  }
  if (event.type === 'regroup.stage') params.stage = translate(`values:regroupStage.${event.data.stage}`, {});
  if (event.type === 'job.failed') params.reason = describeJobFailure(event.data.reason, translate);
  // The `healFault` command records the fault kind in `fault`.
  const faultKind = 'faultKind' in event.data ? event.data.faultKind : params.fault;
  if (faultKind === 'disk') params.hit = translate('values:drive', { letter: String(params.hit) });
  return params;
}

/**
 * Returns parameter overrides for an event that ends a fault. Such an event omits the fault kind, which is
 * needed to distinguish drive S from a node named S, so the target is taken from the start of the fault.
 */
export function getFaultEndMessageParams(
  event: DomainEvent,
  events: readonly DomainEvent[],
  translate: Translate,
): Readonly<Record<string, string>> {
  if (event.type !== 'fault.healed' && event.type !== 'fault.passed') return {};
  const { fault, hit } = event.data;
  const start = events.find(
    ({ type, data }) => type === 'fault.struck' && data.fault === fault && data.hit === hit,
  );
  return start === undefined ? {} : { hit: String(localizeEventParams(start, translate).hit) };
}

function topState(path: string): string {
  return path.split('.')[0] ?? path;
}

/** The job failure codes that have their own text under `values:jobReason`. */
const jobReasons: Readonly<Record<string, keyof Resources['values']['jobReason']>> = {
  computerStopped: 'computerStopped',
  cancelled: 'cancelled',
  storeStopped: 'storeStopped',
  backupErrors: 'backupErrors',
  logGap: 'logGap',
  databaseCorrupt: 'databaseCorrupt',
  mountHostGone: 'mountHostGone',
  diskNotFound: 'diskNotFound',
  diskHeldByCluster: 'diskHeldByCluster',
  'file.pathUnreachable': 'diskNotFound',
  'backup.mediaMissing': 'mediaMissing',
  'backup.unknown': 'backupUnknown',
  'restore.mediaUnreachable': 'mediaUnreachable',
  'exchange.evsStillThere': 'evsStillThere',
};

/**
 * Localizes a job's failure reason, which is either a job-specific code or a command rejection code. The
 * event records only the code, so a general message replaces any rejection message that needs parameters.
 */
function describeJobFailure(reason: string, translate: Translate): string {
  const key = jobReasons[reason];
  if (key === undefined && reason.includes('.')) {
    const text = translate(reasonMessageKey(reason as ReasonCode), {});
    if (!text.includes('{{')) return text;
  }
  return translate(`values:jobReason.${key ?? 'other'}`, {});
}
