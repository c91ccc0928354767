import { type BenchSection, formatResultsTable, meetsLimit } from './measure.ts';
import { bundleSizeBenchmark } from './sections/bundle-size.ts';
import { classroomBenchmark } from './sections/classroom.ts';
import { clusterViewBenchmark } from './sections/cluster-view-frames.ts';
import { largeClassBenchmark } from './sections/crowd.ts';
import { nightlyBackupBenchmark } from './sections/engine-backups.ts';
import { idleEngineBenchmark } from './sections/engine-idle.ts';
import { engineLoadBenchmark, engineScalingBenchmark } from './sections/engine-load.ts';
import { longRunBenchmark } from './sections/engine-long.ts';
import { failureTestBenchmark } from './sections/failure-test.ts';
import { findingsBenchmark } from './sections/findings.ts';
import { firstFindingBenchmark } from './sections/first-finding.ts';
import { gradebookBenchmark } from './sections/gradebook.ts';
import { helpBenchmark } from './sections/help.ts';
import { resumeBenchmark } from './sections/resume.ts';
import { roomRenderingBenchmark } from './sections/room-frames.ts';
import { roomStartupBenchmark } from './sections/room-start.ts';
import { debriefAnalysisBenchmark } from './sections/spared.ts';
import { teamsBenchmark } from './sections/teams.ts';
import { verificationBenchmark } from './sections/verification.ts';
import { yearBenchmark } from './sections/year.ts';

const SECTIONS: readonly BenchSection[] = [
  bundleSizeBenchmark,
  idleEngineBenchmark,
  engineLoadBenchmark,
  engineScalingBenchmark,
  longRunBenchmark,
  nightlyBackupBenchmark,
  debriefAnalysisBenchmark,
  failureTestBenchmark,
  helpBenchmark,
  yearBenchmark,
  classroomBenchmark,
  largeClassBenchmark,
  verificationBenchmark,
  teamsBenchmark,
  gradebookBenchmark,
  findingsBenchmark,
  roomStartupBenchmark,
  resumeBenchmark,
  firstFindingBenchmark,
  roomRenderingBenchmark,
  clusterViewBenchmark,
];

/** Runs the named sections, or all of them if none are named. Returns exit code 1 if a limit is not met. */
async function main(names: readonly string[]): Promise<number> {
  const chosen = names.length === 0 ? SECTIONS : SECTIONS.filter(({ name }) => names.includes(name));
  if (chosen.length < new Set(names).size) {
    console.error(`Sections: ${SECTIONS.map(({ name }) => name).join(', ')}`);
    return 2;
  }
  const failed: string[] = [];
  for (const section of chosen) if (!(await runSection(section))) failed.push(section.name);
  console.log(failed.length === 0 ? '\nAll limits were met.' : `\nFailed sections: ${failed.join(', ')}`);
  return failed.length === 0 ? 0 : 1;
}

/** Prints a section's results as soon as it finishes, and returns whether it met all its limits. */
async function runSection(section: BenchSection): Promise<boolean> {
  console.log(`\n[${section.name}]`);
  try {
    const rows = await section.run();
    if (rows.length > 0) console.log(formatResultsTable(rows));
    return rows.every(meetsLimit);
  } catch (error) {
    console.error(`${section.name}: ${error instanceof Error ? error.message : String(error)}`);
    return false;
  }
}

process.exit(await main(process.argv.slice(2)));
