import type { DomainEvent, DomainEventType } from '#domain';
import { listEncounteredVariants, type Session } from '#session';
import { createTimelineMarks } from '../../../play/debrief/timeline-model.ts';

/** The causes and events by which the class debrief compares runs. */
export interface RunHighlights {
  /** The root causes that occurred in a case, or the variants that occurred in any other lab. */
  readonly causeIds: readonly string[];
  /** The faults, commands and met objectives, in order. */
  readonly keyEvents: readonly DomainEvent[];
  readonly log: ReturnType<Session['log']>;
}

const KEY_EVENT_TYPES: readonly DomainEventType[] = ['fault.struck', 'command.accepted', 'objective.met'];

export function getRunHighlights(session: Session): RunHighlights {
  const { world } = session.frame();
  const roots = world.goal.incident?.causes.filter(
    ({ role, occurredAt }) => role === 'root' && occurredAt !== null,
  );
  return {
    causeIds: roots?.map(({ id }) => id) ?? listEncounteredVariants(session.level, world),
    keyEvents: createTimelineMarks(world.events)
      .map(({ event }) => event)
      .filter(({ type }) => KEY_EVENT_TYPES.includes(type)),
    log: session.log(),
  };
}

/** Whether the runs had the same problem, so that their downtime and their steps can be compared. */
export const haveSameCauses = (runs: readonly Pick<RunHighlights, 'causeIds'>[]): boolean =>
  new Set(runs.map(({ causeIds }) => causeIds.toSorted().join())).size <= 1;
