// Compares a run with its plan. This takes no simulation, so a view can do it on every frame.
import type { Command, World } from '#domain';
import { countAllAffectedUsers, isColleagueWorking, isIncidentCommand } from '#domain/selectors';
import { minutes } from '#kernel';
import { hasSameValues, isSameAction } from '../guides/guides.ts';
import type { Session } from '../session-types.ts';
import { findDelayEnd, isOpen } from './gate.ts';
import { listOccurrences } from './milestones.ts';
import type { HelpPlan, PlannedStep, Purpose, Retreat } from './plan-types.ts';
import { isAtRest } from './rest.ts';
import { isSandbox } from './sandbox-repairs.ts';

/** What to do next, and why. */
export type NextStep =
  | { readonly kind: 'act'; readonly command: Command; readonly purpose: Purpose }
  /** `until` is the expected end, unless the wait is for a fault. `next` is the purpose of the step after it. */
  | { readonly kind: 'wait'; readonly until: number | null; readonly next?: Purpose }
  | Retreat
  /** The run has ended, or a sandbox has nothing to repair. */
  | { readonly kind: 'none' };

/** Whether a step is for an objective, or repairs something that the objective lacks. */
export const serves = (purpose: Purpose, id: string): boolean =>
  purpose.kind === 'repair'
    ? purpose.objectives?.includes(id) === true
    : purpose.kind === 'close' || (purpose.objective ?? id) === id;

/** How much longer than planned a wait can take, because some durations are random. */
const TOLERANCE_MS = minutes(2);

/** Lists the accepted commands since a plan was made. A rejected command or a note changes nothing. */
function listNewCommands(session: Session, { origin }: HelpPlan) {
  const deeds = session.deeds();
  return session
    .log()
    .slice(origin.logLength)
    .filter((entry) => !entry.actor.startsWith('trainee') || deeds.includes(entry))
    .filter(({ command }) => !isIncidentCommand(command.type));
}

const isRewound = (session: Session, { origin }: HelpPlan): boolean =>
  session.takenBack() !== origin.takenBack || session.frame().world.now < origin.now;

/** Lists the steps that the trainee has not taken, ignoring any other commands. Returns null after an undo. */
export function listRemainingSteps(session: Session, plan: HelpPlan): readonly PlannedStep[] | null {
  if (isRewound(session, plan)) return null;
  const steps = [...plan.steps];
  for (const { command } of listNewCommands(session, plan)) {
    const index = steps.findIndex((step) => isSameAction(step.command, command));
    if (index >= 0) steps.splice(index, 1);
  }
  return steps;
}

/** Whether the trainee's commands had the planned values. Otherwise, the plan should be checked again. */
export const isFollowedExactly = (session: Session, plan: HelpPlan): boolean =>
  listNewCommands(session, plan).every(({ command }, index) =>
    hasSameValues(plan.steps[index]?.command, command),
  );

/** After its last step, a run ends by itself. In a sandbox, anything that happens can leave something to repair. */
function followEnd(world: World, plan: HelpPlan, since: number): NextStep | null {
  const wait = { kind: 'wait', until: null } as const;
  if (!isSandbox(world)) return world.now > since + plan.lastWaitMs + TOLERANCE_MS ? null : wait;
  const until = since + plan.lastWaitMs;
  if (countAllAffectedUsers(world) > 0 && world.now < until) return { ...wait, until };
  if (!isAtRest(world, 'cluster')) return wait;
  return world.events.length === plan.origin.eventCount ? { kind: 'none' } : null;
}

/** Returns the plan's next step, or null if the run has departed from the plan. */
export function followPlan(session: Session, plan: HelpPlan): NextStep | null {
  const { world } = session.frame();
  if (world.goal.outcome !== 'running') return { kind: 'none' };
  if (isColleagueWorking(world)) return { kind: 'wait', until: null };
  const { origin, steps, retreat } = plan;
  const given = listNewCommands(session, plan);
  const isFollowed = given.every(
    ({ command }, index) => steps[index] && isSameAction(steps[index].command, command),
  );
  if (!isFollowed || isRewound(session, plan)) return null;
  if (retreat !== null) return retreat;
  const step = steps[given.length];
  const since = given.at(-1)?.at ?? origin.now;
  const plannedAt = steps
    .slice(0, given.length + 1)
    .reduce((sum, { waitedMs }) => sum + waitedMs, origin.now);
  if (step === undefined) return followEnd(world, plan, since);
  // A fault has come before the trainee was ready for it, or too little time is left.
  if (listOccurrences(world).length > step.occurrences.length || world.now - plannedAt > plan.slackMs)
    return null;
  if (isOpen(world, step, step.command, since))
    return { kind: 'act', command: step.command, purpose: step.purpose };
  if (step.waitedMs === 0 || world.now > since + step.waitedMs + TOLERANCE_MS) return null;
  const ends = [findDelayEnd(world, step, since) ?? 0, since + step.waitedMs];
  const awaitsFault = listOccurrences(world).length < step.occurrences.length;
  const until = awaitsFault ? null : (ends.find((end) => end > world.now) ?? null);
  return { kind: 'wait', until, next: step.purpose };
}
