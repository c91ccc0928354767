import { existsSync, readdirSync } from 'node:fs';
import { currentRules, type Rules } from '#domain';
import { compileSteps, LevelErrors, scriptSchema } from '#levels';
import { openAnySave } from '#released';
import { runScript, type Session } from '#session';
import { levelCalled } from '../levels/support.ts';
import { jsonFixture, readFixture } from './fixtures.ts';

export const releases = readdirSync(import.meta.dirname).filter((name) => /^\d+$/.test(name));

/** The next rules version, which forces every save to migrate. */
export const nextRules: Rules = {
  version: currentRules.version + 1,
  migrations: { ...currentRules.migrations, [currentRules.version]: (world) => world },
};

export const read = (release: string, name: string): string =>
  readFixture(`${release}/${name}.json`).toString();

export async function opened(json: unknown, rules?: Rules): Promise<Session> {
  const session = await openAnySave(json, levelCalled, rules);
  if (!session.ok) throw new Error(JSON.stringify(session.error));
  return session.value;
}

export const savedLevels = (release: string): readonly string[] =>
  readdirSync(`${import.meta.dirname}/${release}`).flatMap(
    (name) => /^(.*)\.middle\.json/.exec(name)?.[1] ?? [],
  );

/**
 * Plays the rest of the release's reference solution. If no commands remain, there is no `.rest.json` file
 * and the function only advances time.
 */
export function playRest(session: Session, release: string, id: string): void {
  const file = `${release}/${id}.rest.json`;
  const steps = existsSync(`${import.meta.dirname}/${file}`)
    ? scriptSchema.parse(jsonFixture(file)).steps
    : [];
  const errors = new LevelErrors(() => ({ file, line: 1, column: 1 }));
  const script = compileSteps(steps, [], errors);
  if (errors.list.length > 0) throw new Error(JSON.stringify(errors.list));
  runScript(session, script, session.level.setup.deadlineMs + 1);
}
