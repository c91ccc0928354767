import { describeCommand, describeDomainEvent, getFaultEndMessageParams } from '#content';
import type { Command, DomainEvent } from '#domain';
import { t, translate } from '#i18n';
import type { CommandLogEntry } from '#kernel';
import { getActor } from '#session';

/** Returns a localized description of an event. */
export type EventFormatter = (event: DomainEvent) => string;

/** A command that injects or removes a fault is logged as the instructor's even in the sandbox. */
const isOnTraineesBehalf = ({ actor, command }: CommandLogEntry<Command>): boolean =>
  actor === 'instructor' && getActor(command) !== 'instructor';

/** Creates a formatter that includes command targets and objective titles in event descriptions. */
export function createEventFormatter(
  log: readonly CommandLogEntry<Command>[],
  events: readonly DomainEvent[],
  objectiveTitle: (id: string) => string,
): EventFormatter {
  const entriesBySeq = new Map(log.map((entry) => [entry.seq, entry]));
  return (event) => {
    if (event.type === 'objective.met')
      return describeDomainEvent(event, translate, { objective: objectiveTitle(event.data.objective) });
    if (event.type !== 'command.accepted' && event.type !== 'command.refused')
      return describeDomainEvent(event, translate, getFaultEndMessageParams(event, events, translate));
    const entry = entriesBySeq.get(event.data.seq);
    const text = describeDomainEvent(
      event,
      translate,
      entry === undefined ? {} : { command: describeCommand(entry.command, translate) },
    );
    return entry !== undefined && isOnTraineesBehalf(entry) ? t('debrief:byInstructor', { text }) : text;
  };
}
