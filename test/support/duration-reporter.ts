import { writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { calibrate, DURATIONS_FILE, listSlowTests, readDurations } from '../../scripts/ci/test-files.ts';
import { getFileSeconds } from './summary-reporter.ts';

/** Updates the committed duration of each slow test file that passed. */
export class DurationReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const measured = modules
      .filter((module) => module.state() === 'passed')
      .map((module) => [module.relativeModuleId, getFileSeconds(module) / module.project.config.maxWorkers]);
    const calibrated = calibrate(Object.fromEntries(measured), readDurations());
    const durations = listSlowTests().map(({ path, seconds }) => [path, calibrated[path] ?? seconds]);
    writeFileSync(DURATIONS_FILE, `${JSON.stringify(Object.fromEntries(durations), null, 2)}\n`);
  }
}
