import { existsSync, readdirSync } from 'node:fs';
import { compileSteps, LevelErrors, scriptSchema } from '#levels';
import { runScript, type Session } from '#session';
import { jsonFixture } from './fixtures.ts';

export const savedLevels = (release: string): readonly string[] =>
  readdirSync(`${import.meta.dirname}/${release}`).flatMap(
    (name) => /^(.*)\.middle\.json/.exec(name)?.[1] ?? [],
  );

/** Plays the rest of the release's solution. There is no command file if only waiting remains. */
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
