import { describeCommand, describeDomainEvent, getFaultEndMessageParams } from '#content';
import type { Command, DomainEvent } from '#domain';
import { t, translate } from '#i18n';
import type { CommandLogEntry } from '#kernel';

/** Returns a localized description of an event. */
export type EventFormatter = (event: DomainEvent) => string;

/** Creates a formatter that includes command targets and objective titles in event descriptions. */
export function createEventFormatter(
  log: readonly CommandLogEntry<Command>[],
  events: readonly DomainEvent[],
  objectiveTitle: (id: string) => string,
): EventFormatter {
  const commandsBySeq = new Map(log.map(({ seq, command }) => [seq, command]));
  return (event) => {
    if (event.type === 'objective.met')
      return describeDomainEvent(event, translate, { objective: objectiveTitle(event.data.objective) });
    if (event.type !== 'command.accepted' && event.type !== 'command.refused')
      return describeDomainEvent(event, translate, getFaultEndMessageParams(event, events, translate));
    const loggedCommand = commandsBySeq.get(event.data.seq);
    const text = describeDomainEvent(
      event,
      translate,
      loggedCommand === undefined ? {} : { command: describeCommand(loggedCommand, translate) },
    );
    const { cause } = event;
    return cause.kind === 'command' && cause.actor === 'instructor'
      ? t('debrief:byInstructor', { text })
      : text;
  };
}
