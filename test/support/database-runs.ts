import { minutes, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, filterByVariants, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { mailboxStore, operateDatabases } from './backup-template.ts';

function startVariant(level: CompiledLevel, variants: readonly string[]): Session {
  for (let seed = 1; seed < 100; seed += 1) {
    const session = createSession({ level, seed });
    if (variants.length === 0 || variants.some((id) => session.level.drawn?.includes(id))) return session;
  }
  throw new Error(`No seed draws ${variants.join()}`);
}

/** Plays a level's faulty run with the first seed to which it applies. */
export function playFaultyVariant(levelId: string, id: string): Session {
  const level = getBuiltInLevel(levelId);
  const faulty = level.blunders.find((one) => one.id === id);
  const session = startVariant(level, [faulty?.for ?? []].flat());
  runScript(
    session,
    filterByVariants(session.level.drawn ?? [], faulty?.script ?? []),
    level.setup.deadlineMs,
  );
  return session;
}

/** Plays the reference solution of the dial-tone level, and stops just before the first step with this name. */
export function playDialToneLevel(before: string) {
  const level = getBuiltInLevel('44-dial-tone-recovery');
  const reference = createSession({ level, seed: 1 });
  runScript(reference, level.reference, level.setup.deadlineMs);
  const next = reference.log()[level.reference.findIndex(({ name }) => name === before)];
  return operateDatabases(reference.fork(ms((next?.at ?? 1) - 1)));
}

export const startCorruptDatabaseLevel = (variant: string) =>
  operateDatabases(startVariant(getBuiltInLevel('45-corrupt-database'), [variant]));

/** Dismounts a store that has a bad page, repairs it with `eseutil /p` and mounts it again. */
export function repairBadPage() {
  const run = startCorruptDatabaseLevel('bad-page');
  run.wait(minutes(5));
  run.submit({ type: 'dismountStore', ...mailboxStore });
  run.wait(minutes(2));
  run.submit({ type: 'runDatabaseTool', ...mailboxStore, tool: 'repair' });
  run.finishJobs();
  run.submit({ type: 'mountStore', ...mailboxStore });
  run.wait(minutes(1));
  return run;
}
