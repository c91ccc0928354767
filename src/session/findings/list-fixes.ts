import { type Command, type IncidentCause, listFixableWeaknesses, listWeaknesses, type World } from '#domain';
import { listUnfixedCauses } from '#domain/selectors';
import { ms } from '#kernel';
import { listOwnActions } from '../counterfactual/suspect-actions.ts';
import { canPlanHelp } from '../help/availability.ts';
import { matchSteps } from '../help/open-steps.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import {
  isProblemPresent,
  listFaultProblems,
  type Problem,
  previewRepair,
  toWeaknessProblem,
} from '../repairs/problems.ts';
import type { Session } from '../session-types.ts';

/**
 * Something that was wrong at the time `at`, and that the trainee then fixed. `actions` are the trainee's
 * commands that match the solution's steps for the cause.
 */
export type Fix = { readonly at: number } & (
  | { readonly kind: 'cause'; readonly cause: string; readonly actions: readonly Command[] }
  | { readonly kind: 'problem'; readonly problem: Problem }
);

/** Like `worldAt`, but an earlier time than the start gives the world without the commands given at the start. */
export function getWorldAt(session: Session, at: number): World {
  const start = getWorldAtLogStart(session);
  return at < start.now ? start : session.worldAt(ms(at));
}

function listFixedCauses(session: Session): readonly Fix[] {
  const { world } = session.frame();
  const steps = canPlanHelp(session) ? matchSteps(session) : [];
  const open = listUnfixedCauses(world);
  const times = listOwnActions(session).map(({ at }) => at);
  // A service that Windows has restarted is not the trainee's repair.
  const wasHandled = ({ occurredAt, fixedAt }: IncidentCause) =>
    occurredAt !== null && times.some((at) => occurredAt <= at && at <= (fixedAt ?? at));
  return (world.goal.incident?.causes ?? [])
    .filter((cause) => cause.fixed.length > 0 && wasHandled(cause) && !open.includes(cause))
    .flatMap(({ id, fixedAt }): Fix[] => {
      const actions = steps.flatMap(({ cause, given }) => (cause?.id === id && given ? [given] : []));
      return fixedAt === null ? [] : [{ kind: 'cause', cause: id, at: fixedAt - 1, actions }];
    });
}

/** Lists the faults that ended after the trainee had responded to them. */
function listHandledFaults(session: Session): readonly Fix[] {
  const { events } = session.frame().world;
  const actions = listOwnActions(session);
  return events.flatMap((struck) => {
    if (struck.type !== 'fault.struck') return [];
    const { fault, hit } = struck.data;
    const healed = events.findLast((one) => one.type === 'fault.healed' && one.data.fault === fault);
    const { at } = struck;
    if (healed === undefined || !actions.some((one) => at <= one.at && one.at <= healed.at)) return [];
    return listFaultProblems(getWorldAt(session, at))
      .filter((problem) => problem.kind === 'fault' && problem.hit === hit)
      .map((problem): Fix => ({ kind: 'problem', problem, at }));
  });
}

/** Lists the weaknesses that a lab began with, and that the trainee's actions removed. */
function listRemovedWeaknesses(session: Session): readonly Fix[] {
  const start = getWorldAtLogStart(session);
  const actions = listOwnActions(session);
  const last = actions.at(-1);
  // A cluster that is still to be built has nothing to find.
  if (start.cluster === null || last === undefined) return [];
  const fixable = listFixableWeaknesses(start);
  // Any other weakness can also disappear with its object, or repeat a fixable one for a part of the same device.
  const others = listWeaknesses(start).filter((one) => {
    if (fixable.some(({ subject }) => one.subject.split('/')[0] === subject)) return false;
    const repair = previewRepair(start, toWeaknessProblem(one), start).next().value?.command;
    return actions.some(({ command }) => command.type === repair?.type);
  });
  // The lab's own test can bring a weakness back.
  const worlds = [session.frame().world, session.worldAt(last.at)];
  return [...fixable, ...others]
    .map(toWeaknessProblem)
    .filter((problem) => worlds.some((world) => !isProblemPresent(world, problem)))
    .map((problem) => ({ kind: 'problem', problem, at: start.now - 1 }));
}

/** Lists what the trainee found and fixed, in order (F3): a case's causes, or else a lab's weaknesses and faults. */
export function listFixes(session: Session): readonly Fix[] {
  const { world } = session.frame();
  if (world.goal.incident !== undefined) return listFixedCauses(session).toSorted((a, b) => a.at - b.at);
  return [...listRemovedWeaknesses(session), ...listHandledFaults(session)];
}
