import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { stringify } from 'yaml';
import type { CoursePlan } from '#classroom';
import { listBuiltInLevelIds } from '#courseware';
import type { ScormPackager } from '#server';

/** The entry point of `cluster-room`, which has a different name in the package. */
const PROGRAM = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? './program.ts' : './cluster-room.js', import.meta.url),
);
const TIMEOUT_MS = 5 * 60_000;

/** Removes the custom levels and years from a plan. Returns null if no graded lab remains. */
export function selectPackagedActivities(plan: CoursePlan): CoursePlan | null {
  const builtIn = listBuiltInLevelIds();
  const activities = plan.activities.filter((one) => !('lab' in one) || builtIn.includes(one.lab));
  // A lab that occurs twice is packaged with its last weight.
  const weights = new Map(activities.flatMap((one) => ('lab' in one ? [[one.lab, one.weight]] : [])));
  return [...weights.values()].every((weight) => weight === 0) ? null : { ...plan, activities };
}

const runScormProcess: ScormPackager = async (courseId, coursePlan, version) => {
  const plan = selectPackagedActivities(coursePlan);
  if (plan === null) return null;
  const folder = await mkdtemp(join(tmpdir(), 'cluster-room-scorm-'));
  try {
    // The file name becomes the identifier in the manifest.
    const planFile = join(folder, `course-${courseId.replace(/\W/g, '-')}.yaml`);
    const out = join(folder, 'package.zip');
    await writeFile(planFile, stringify(plan, { aliasDuplicateObjects: false }));
    const args = [...process.execArgv, PROGRAM, 'scorm', planFile, '--version', version, '--out', out];
    await promisify(execFile)(process.execPath, args, { timeout: TIMEOUT_MS });
    return await readFile(out);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};

/**
 * Packages courses for the class server. Compression takes seconds, so it runs in a child process, one
 * package at a time, and does not delay the classes that are in progress.
 */
export function createScormPackager(): ScormPackager {
  let queue: Promise<unknown> = Promise.resolve();
  return (...request) => {
    const created = queue.then(() => runScormProcess(...request));
    queue = created.catch(() => {});
    return created;
  };
}
