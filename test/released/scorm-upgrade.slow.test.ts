import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { NextRelease } from './next-release.ts';

it('released SCORM data survives new rules, levels and answer keys', async () => {
  const next = new NextRelease();
  onTestFinished(() => next.remove());
  // The package code needs Vite's virtual modules, so the copy runs the tests itself.
  const args = ['node_modules/vitest/vitest.mjs', 'run', 'test/released/scorm.test.ts'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: next.folder });
  expect(stdout).toMatch(/[1-9]\d* passed, 0 failed/);
}, 300_000);
