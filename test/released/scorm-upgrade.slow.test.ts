import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { NextRelease } from './next-release.ts';

it('released SCORM data survives new rules, levels and answer keys', async () => {
  const next = new NextRelease();
  onTestFinished(() => next.remove());
  // The SCORM code imports Vite virtual modules, so run its tests with Vitest inside the copy.
  const args = ['node_modules/vitest/vitest.mjs', 'run', 'test/released/scorm.test.ts'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: next.folder });
  expect(stdout).toMatch(/[1-9]\d* passed, 0 failed/);
}, 300_000);
