import { type CompiledLevel, compileLevel } from '#levels';
import { createSession, runScript, type Session } from '#session';
import { readLevelFolder } from '../../src/courseware/yaml-source.ts';

const BUILD_TIMEOUT_MS = 8 * 3_600_000;

/** Compiles level 1 with its power failure postponed until after the measured days. */
export function createIdleLevel(days: number): CompiledLevel {
  const { sources, locate } = readLevelFolder('levels/01-first-cluster', []);
  const level = structuredClone(sources.level) as {
    deadline: string;
    horizon: string;
    faults: { delay: [string, string] }[];
  };
  const hours = 24 * (days + 1);
  level.deadline = `${hours + 12}h`;
  level.horizon = `${hours + 20}h`;
  for (const fault of level.faults) fault.delay = [`${hours}h`, `${hours + 1}h`];
  const compiled = compileLevel({ ...sources, level }, locate);
  if (!compiled.ok) throw new Error(`The idle level does not compile: ${JSON.stringify(compiled.error[0])}`);
  return compiled.value;
}

/** Creates a session in which the cluster is already built and users can access their mailboxes. */
export function createIdleSession(level: CompiledLevel, seed: number): Session {
  const session = createSession({ level, seed });
  const buildStepCount = level.reference.findIndex(({ name }) => name === 'restore');
  runScript(session, level.reference.slice(0, buildStepCount), BUILD_TIMEOUT_MS);
  const mail = session.frame().world.goal.objectives.find(({ id }) => id === 'mail');
  if (mail?.metAt == null) throw new Error(`Seed ${seed}: the solution did not build the cluster`);
  return session;
}
