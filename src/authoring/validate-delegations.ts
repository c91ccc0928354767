import { findDelegation } from '#domain/selectors';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import {
  createSession,
  followHelp,
  getActor,
  runStepwise,
  type ScriptTarget,
  type Session,
  sessionToScriptTarget,
} from '#session';
import type { ValidationCode, ValidationFinding } from './validation.ts';

/** The number of seeds on which to look for each of a colleague's mistakes. */
const MAX_SEEDS = 100;

interface Outcome {
  /** The ID of the mistake that the seed selected, or an empty string. */
  readonly mistake: string;
  readonly problem?: ValidationCode;
  readonly step?: number;
  readonly command?: string;
}

/** Plays a script, but neither submits a step nor advances the clock once `isDone` is true. */
function playUntil(session: Session, script: readonly CompiledScriptStep[], isDone: () => boolean): void {
  const target = sessionToScriptTarget(session, getActor);
  const guarded: ScriptTarget = {
    ...target,
    submit: (command) => (isDone() ? target.query(command) : target.submit(command)),
    advanceTo: (at) => target.advanceTo(isDone() ? target.world().now : at),
  };
  for (const _ of runStepwise(guarded, script, session.level.setup.deadlineMs)) if (isDone()) return;
}

/** Follows the reference solution to the offer, accepts it, and corrects the mistake as Help says. */
function playDelegation(level: CompiledLevel, objective: string, seed: number): Outcome {
  const session = createSession({ level, seed });
  const ask = { type: 'askColleague', objective } as const;
  const read = () => findDelegation(session.frame().world, objective);
  playUntil(session, session.level.reference, () => session.query(ask).ok);
  if (!session.submit(ask).ok) return { mistake: '', problem: 'colleagueNotOffered' };
  const mistake = read()?.script?.mistake?.id ?? '';
  playUntil(session, [], () => read()?.state !== 'working');
  const skipped = session.frame().world.events.find((event) => event.type === 'colleague.skipped');
  if (skipped !== undefined) return { mistake, problem: 'colleagueStepRefused', ...skipped.data };
  if (mistake === '') return { mistake };
  if (read()?.state !== 'flawed') return { mistake, problem: 'colleagueMistakeMissing' };
  followHelp(session, { isEnough: () => read()?.state === 'done' });
  return read()?.state === 'done' ? { mistake } : { mistake, problem: 'colleagueMistakeStays' };
}

/** Checks that each colleague is offered, makes each mistake, and that Help can correct it. */
export function findDelegationProblems(level: CompiledLevel): readonly ValidationFinding[] {
  return (level.setup.delegations ?? []).flatMap(({ objective, scripts }) => {
    const findings = new Map<string, ValidationFinding | null>();
    for (let seed = 1; seed <= MAX_SEEDS && findings.size < scripts.length; seed++) {
      const { problem, ...params } = playDelegation(level, objective, seed);
      const finding = problem && { code: problem, params: { objective, ...params }, seed, blunder: null };
      if (!findings.has(params.mistake)) findings.set(params.mistake, finding ?? null);
      if (problem === 'colleagueNotOffered') break;
    }
    return [...findings.values()].filter((one) => one !== null);
  });
}
