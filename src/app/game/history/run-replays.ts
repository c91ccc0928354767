import type { Command, DomainEvent, DomainEventType, World } from '#domain';
import type { CommandLogEntry } from '#kernel';
import {
  type ApproachComparison,
  analyzeRunStepwise,
  compareSolutionToAlternatives,
  createSession,
  findClosestMistake,
  isRealTimeShift,
  type RunAnalysis,
  replayHistory,
  resumeSave,
  runScriptOnTarget,
  type SavedHistory,
  type Session,
  sessionToScriptTarget,
  startScriptedShift,
} from '#session';

/** Timeline data from playing the reference solution with the same seed. */
export interface ReferenceTimeline extends Pick<World, 'ledger' | 'now'> {
  readonly events: readonly DomainEvent[];
  readonly log: readonly CommandLogEntry<Command>[];
  /** The downtime of the reference solution and of plausible wrong approaches, or null if there are none. */
  readonly answers: ApproachComparison | null;
  /** The ID of the wrong approach that the trainee's run most resembles, if any. */
  readonly closestMistake: string | null;
}

export interface ReplayRequest {
  readonly save: unknown;
  /** Whether the page lacks the run's history, which the worker has to replay in any case. */
  readonly needsHistory: boolean;
}

/** A message from the worker: the history, the search's progress, its result, and then the reference run. */
export type ReplayWorkerMessage =
  | { readonly kind: 'history'; readonly checkpoints: ReturnType<SavedHistory['listCheckpoints']> }
  | { readonly kind: 'reference'; readonly run: ReferenceTimeline }
  | { readonly kind: 'progress'; readonly share: number }
  | ({ readonly kind: 'found' } & RunAnalysis)
  /** The save could not be replayed. */
  | { readonly kind: 'failed' };

const send = (message: ReplayWorkerMessage): void => self.postMessage(message);

/** The reference run's event types that appear on the timeline. */
const referenceEventTypes: readonly DomainEventType[] = ['command.accepted', 'objective.met'];

function playReferenceRun(own: Session): ReferenceTimeline {
  const { level, seed } = own;
  const session = createSession({ level, seed });
  const target = sessionToScriptTarget(session);
  runScriptOnTarget(
    isRealTimeShift(own.frame().world) ? startScriptedShift(target) : target,
    level.reference,
    level.setup.deadlineMs,
  );
  const { world } = session.frame();
  return {
    events: world.events.filter(({ type, at }) => at >= 0 && referenceEventTypes.includes(type)),
    log: session.log(),
    ledger: world.ledger,
    now: world.now,
    answers: compareSolutionToAlternatives({ level, seed }),
    closestMistake: findClosestMistake(own),
  };
}

/** Analyzes a save and plays its reference solution, and posts the results. */
export function runReplays({ save, needsHistory }: ReplayRequest): void {
  const opened = resumeSave(save, () => null);
  const history = opened.ok ? opened.value.savedHistory : null;
  const replayed = history && replayHistory(history.request);
  if (!opened.ok || replayed?.ok === false) {
    send({ kind: 'failed' });
    return;
  }
  if (replayed) history?.load(replayed.value);
  if (replayed && needsHistory) send({ kind: 'history', checkpoints: replayed.value });
  const search = analyzeRunStepwise(opened.value);
  let step = search.next();
  for (; step.done !== true; step = search.next()) send({ kind: 'progress', share: step.value });
  send({ kind: 'found', ...step.value });
  // Do not reveal the solution while the run is in progress.
  const isOver = opened.value.frame().world.goal.outcome !== 'running';
  if (isOver) send({ kind: 'reference', run: playReferenceRun(opened.value) });
}
