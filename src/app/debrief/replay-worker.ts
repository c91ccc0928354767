import type { Command, DomainEvent, DomainEventType } from '#domain';
import type { Envelope } from '#kernel';
import {
  type Answers,
  answersTo,
  createSession,
  findSpared,
  openSave,
  runScript,
  type Session,
  type SparedList,
  type SparedProgress,
} from '#session';
import { type Outage, outagesOf } from './timeline-model.ts';

/** Timeline data from playing the reference solution with the same seed. */
export interface ReferenceRun {
  readonly events: readonly DomainEvent[];
  readonly log: readonly Envelope<Command>[];
  readonly outages: readonly Outage[];
  /** The downtime of the reference solution and of plausible wrong approaches, or null if there are none. */
  readonly answers: Answers | null;
}

/** A message from the worker: first the reference run, then search progress, then the search result. */
export type ReplayMessage =
  | { readonly kind: 'reference'; readonly run: ReferenceRun }
  | { readonly kind: 'progress'; readonly progress: SparedProgress }
  | { readonly kind: 'found'; readonly list: SparedList }
  /** The save could not be replayed. */
  | { readonly kind: 'failed' };

const tell = (message: ReplayMessage): void => self.postMessage(message);

/** The reference run's event types that appear on the timeline. */
const told: readonly DomainEventType[] = ['command.accepted', 'objective.met'];

function referenceOf({ level, seed }: Session): ReferenceRun {
  const session = createSession({ level, seed });
  runScript(session, level.reference, level.setup.deadlineMs);
  const { world } = session.frame();
  return {
    events: world.events.filter(({ type, at }) => at >= 0 && told.includes(type)),
    log: session.log(),
    outages: outagesOf(world),
    answers: answersTo({ level, seed }),
  };
}

/** Replays a save off the main thread so that the page stays responsive. */
self.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
  const opened = openSave(data, () => null);
  if (!opened.ok) {
    tell({ kind: 'failed' });
    return;
  }
  // Do not reveal the solution while the run is in progress.
  const isOver = opened.value.frame().world.goal.outcome !== 'running';
  if (isOver) tell({ kind: 'reference', run: referenceOf(opened.value) });
  const search = findSpared(opened.value);
  let step = search.next();
  for (; step.done !== true; step = search.next()) tell({ kind: 'progress', progress: step.value });
  tell({ kind: 'found', list: step.value });
});
