import { describeCommand, describeEvent, faultEndParams } from '#content';
import type { Command, DomainEvent } from '#domain';
import { translate } from '#i18n';
import type { Envelope } from '#kernel';

/** Returns a localized description of an event. */
export type EventWords = (event: DomainEvent) => string;

/** Creates a formatter that includes command targets and objective titles in event descriptions. */
export function eventWords(
  log: readonly Envelope<Command>[],
  events: readonly DomainEvent[],
  objectiveTitle: (id: string) => string,
): EventWords {
  const deeds = new Map(log.map(({ seq, command }) => [seq, command]));
  return (event) => {
    if (event.type === 'objective.met')
      return describeEvent(event, translate, { objective: objectiveTitle(event.data.objective) });
    if (event.type !== 'command.accepted' && event.type !== 'command.refused')
      return describeEvent(event, translate, faultEndParams(event, events, translate));
    const deed = deeds.get(event.data.seq);
    return describeEvent(
      event,
      translate,
      deed === undefined ? {} : { command: describeCommand(deed, translate) },
    );
  };
}
