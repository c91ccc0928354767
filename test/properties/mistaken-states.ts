import { listMistakenStates, type MistakenState } from '#authoring';
import type { CompiledLevel, CompiledScriptStep, LevelWithFaultyRuns } from '#levels';
import { createSession, instantiateLevel, runScriptAsTrainee, type Session } from '#session';
import { RandomPlayer } from './random-player.ts';

export type GeneratedState = Omit<MistakenState, 'kind'> & {
  readonly kind: MistakenState['kind'] | 'random' | 'hurried' | 'reordered';
};

/** The number of random commands in each state. */
const COUNTS = [1, 3, 5];

/** Lists states in which a trainee has followed a part of the solution and then issued a few random commands. */
const listRandomStates = (level: CompiledLevel, seed: number): readonly GeneratedState[] =>
  COUNTS.map((count) => ({
    kind: 'random',
    name: String(count),
    create: () => new RandomPlayer(level, seed, count).stray(count),
  }));

/** Plays a script, and returns the run in the instant of its last command that leaves the run open. */
function stopAfter(level: CompiledLevel, seed: number, script: readonly CompiledScriptStep[]): Session {
  const session = createSession({ level, seed });
  runScriptAsTrainee(session, script, level.setup.deadlineMs - 1, { mayClose: false });
  for (const [index, { at }] of [...session.log().entries()].toReversed()) {
    const fork = session.fork(at, index + 1);
    if (fork.frame().world.goal.outcome === 'running') return fork;
  }
  return createSession({ level, seed });
}

/** Lists the states after each step of a trainee who takes no time, as a stopped clock allows. */
function listHurriedStates(level: CompiledLevel, seed: number): readonly GeneratedState[] {
  const script = instantiateLevel(level, seed).reference.map((step) => ({ ...step, waitMs: 0 }));
  return script.map((_, index) => ({
    kind: 'hurried',
    name: String(index + 1),
    create: () => stopAfter(level, seed, script.slice(0, index + 1)),
  }));
}

/** Lists the states after two neighboring steps were taken in the other order, each at the other's time. */
function listReorderedStates(level: CompiledLevel, seed: number): readonly GeneratedState[] {
  const { reference } = instantiateLevel(level, seed);
  return reference.slice(1).map((second, index) => {
    const first = reference[index] ?? second;
    const swapped = [
      { ...first, command: second.command, patienceMs: 0 },
      { ...second, command: first.command, untilObjective: null, patienceMs: 0 },
    ];
    return {
      kind: 'reordered',
      name: String(index + 1),
      create: () => stopAfter(level, seed, [...reference.slice(0, index), ...swapped]),
    };
  });
}

export const listGeneratedStates = (level: LevelWithFaultyRuns, seed: number): readonly GeneratedState[] =>
  [listMistakenStates, listRandomStates, listHurriedStates, listReorderedStates].flatMap((list) =>
    list(level, seed),
  );
