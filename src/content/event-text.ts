import type { CommandType, DomainEvent, DomainEventType, ReasonCode } from '#domain';
import type { Translate } from '#i18n';
import { commandKey } from './command-text.ts';
import type { Complete, KeyOf } from './message-key.ts';
import { reasonKey } from './reason-text.ts';
import { shownParams, valueText } from './values.ts';

const complete: Complete<DomainEventType, KeyOf<'events', 'line'>> = true;

/** Returns the translation key for an event's timeline entry. */
export function eventKey(type: DomainEventType): `events:line.${DomainEventType}` {
  return complete && `events:line.${type}`;
}

/**
 * Formats an event for the timeline. `overrides` replaces individual parameters, such as an ID with its
 * title.
 */
export function describeEvent(
  event: DomainEvent,
  translate: Translate,
  known: Readonly<Record<string, string>> = {},
): string {
  const line = translate(eventKey(event.type), { ...eventParams(event, translate), ...known });
  // Avoid a double colon after a disk name, such as "Disk Q:".
  return line.replaceAll(':: ', ': ');
}

/** Returns an event's message parameters, with codes, states and commands localized. */
export function eventParams(event: DomainEvent, translate: Translate): Record<string, string | number> {
  const params = shownParams(event.data, translate);
  if (event.type === 'node.stateChanged' || event.type === 'resource.stateChanged') {
    params.from = valueText('state', topState(event.data.from), translate);
    params.to = valueText('state', topState(event.data.to), translate);
  }
  if (
    event.type === 'command.accepted' ||
    event.type === 'command.refused' ||
    event.type === 'colleague.acted'
  ) {
    params.command = translate(commandKey(event.data.command as CommandType), {});
  }
  if (event.type === 'command.refused') {
    params.reason = translate(reasonKey(event.data.reason as ReasonCode), {});
  }
  if (event.type === 'job.failed') params.reason = jobReason(event.data.reason, translate);
  return params;
}

function topState(path: string): string {
  return path.split('.')[0] ?? path;
}

/**
 * Localizes a job's failure reason, which is either a command rejection code or one of three job-specific
 * reasons.
 */
function jobReason(reason: string, translate: Translate): string {
  if (reason === 'computerStopped' || reason === 'cancelled' || reason === 'mountHostGone')
    return translate(`events:value.jobReason.${reason}`, {});
  return reason.includes('.') ? translate(reasonKey(reason as ReasonCode), {}) : reason;
}
