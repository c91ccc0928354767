import { existsSync } from 'node:fs';
import { readYamlFile } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import { completeDescription, parseClusterDescription } from '#levels';
import { createWording, renderReport } from '#report';
import {
  createClusterLevel,
  createRunbook,
  createSession,
  forkForFailureTest,
  getInitialWorld,
  listFailures,
  runTrial,
  SANDBOX_SEED,
  type Session,
  TRIAL_LIMIT_MS,
} from '#session';
import { type Output, reportLevelErrors, reportUsageError } from './output.ts';
import { writeOutputFile } from './write-output-file.ts';

/** A save with this level ID opens in the game's sandbox. */
const toLevelId = (name: string): string => `sandbox.own-${name.toLowerCase()}`;

/** Builds the cluster that a file describes, or reports its errors. */
export function openClusterOrReport(path: string, output: Output): Session | null {
  if (!existsSync(path)) {
    reportUsageError(output, {
      message: `The file ${JSON.stringify(path)} was not found.`,
      remedy: 'Specify a YAML file that describes a cluster.',
    });
    return null;
  }
  const file = readYamlFile(path);
  const description = parseClusterDescription(file.value, file.locate);
  if (file.problems.length > 0 || !description.ok) {
    reportLevelErrors(output, description.ok || file.problems.length > 0 ? file.problems : description.error);
    return null;
  }
  const level = createClusterLevel(
    description.value,
    toLevelId(completeDescription(description.value).cluster.name),
  );
  return createSession({ level, seed: SANDBOX_SEED });
}

function testCluster({ level, seed }: Session) {
  const world = forkForFailureTest(getInitialWorld(level, seed));
  return { world, trials: listFailures(world).map((failure) => runTrial(world, failure, TRIAL_LIMIT_MS)) };
}

/** Writes a run's runbook. The report of a sandbox also documents its cluster. Returns false if that fails. */
export function writeReport(path: string, session: Session, output: Output): boolean {
  const { level } = session;
  const name = getInitialWorld(level, session.seed).cluster?.name;
  const contents =
    level.objectives.length === 0 && name !== undefined
      ? { title: name, cluster: testCluster(session) }
      : { title: level.texts['en']?.title ?? level.id };
  const page = renderReport(
    { ...contents, runbook: createRunbook(session) },
    createWording('en-US', translateEnglish),
  );
  return writeOutputFile(path, page, output);
}
