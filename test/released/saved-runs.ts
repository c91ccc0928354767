import { loadBuiltInLevelOrTask } from '#courseware';
import { currentRulesMigrationPlan, type RulesMigrationPlan } from '#domain';
import { compileSteps, LevelErrorCollector, scriptSchema } from '#levels';
import { openAnySave } from '#released';
import { FIRST_RECORDED_RULES_VERSION, followHelp, runScript, type Session } from '#session';
import { sample } from '../support/sample.ts';
import { hasFixture, matchFixtureNames, readFixture, readJsonFixture, releasedVersions } from './fixtures.ts';

/** Every save is opened, but only every nth one is played to its end. */
const SAVE_INTERVAL = 10;

/** Whether a class server or an LMS may have stored logs of a rules version. */
export const isRecordedVersion = (version: string): boolean =>
  Number(version) >= FIRST_RECORDED_RULES_VERSION;

export const recordedVersions = releasedVersions.filter(isRecordedVersion);

/** The next rules version, which forces every save to migrate. */
export const nextRules: RulesMigrationPlan = {
  version: currentRulesMigrationPlan.version + 1,
  migrations: {
    ...currentRulesMigrationPlan.migrations,
    [currentRulesMigrationPlan.version]: (world) => world,
  },
};

export const readSaveFixture = (release: string, name: string): string =>
  readFixture(`${release}/${name}.json`).toString();

export async function openSaveOrThrow(json: unknown, rules?: RulesMigrationPlan): Promise<Session> {
  const session = await openAnySave(json, loadBuiltInLevelOrTask, rules);
  if (!session.ok) throw new Error(JSON.stringify(session.error));
  return session.value;
}

export const listSavedLevelIds = (release: string): readonly string[] =>
  matchFixtureNames(release, /^(.*)\.middle\.json$/);

/** The offset differs between releases, so that their samples cover different levels. */
export const listSampledLevelIds = (release: string): readonly string[] =>
  sample(listSavedLevelIds(release), SAVE_INTERVAL, 3 * Number(release));

/**
 * Plays the rest of the release's reference solution. If no commands remain, there is no `.rest.json` file
 * and the function only advances time.
 */
function finishSolution(session: Session, release: string, id: string): void {
  const file = `${release}/${id}.rest.json`;
  const steps = hasFixture(file) ? scriptSchema.parse(readJsonFixture(file)).steps : [];
  const errors = new LevelErrorCollector(() => ({ file, line: 1, column: 1 }));
  const script = compileSteps(steps, [], errors);
  if (errors.list.length > 0) throw new Error(JSON.stringify(errors.list));
  runScript(session, script, session.level.setup.deadlineMs + 1);
}

/** Completes a half-played save with its remaining steps or, if later rules reject one of them, with Help. */
export async function completeSave(
  open: () => Promise<Session>,
  release: string,
  id: string,
): Promise<Session> {
  const session = await open();
  finishSolution(session, release, id);
  if (session.report().outcome === 'won') return session;
  const helped = await open();
  // If Help had to restart the level, this session stays unfinished.
  followHelp(helped);
  return helped;
}
