import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readHistory } from '../../../scripts/ci/history.ts';

it('reads the uncommitted files and the commits shortly before the newest one, however old that is', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-history-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(readHistory(folder)).toEqual({ commit: '', changes: [] });

  execFileSync('git', ['init', '--quiet'], { cwd: folder });
  for (const [file, time] of Object.entries({ old: '01:00', recent: '12:00', newest: '20:00' })) {
    const options = { cwd: folder, env: { ...process.env, GIT_COMMITTER_DATE: `2020-01-01T${time}:00Z` } };
    writeFileSync(join(folder, file), file);
    execFileSync('git', ['add', file], options);
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=', 'commit', '-m', file], options);
  }
  for (const file of ['recent', 'untracked']) writeFileSync(join(folder, file), 'edited');
  expect(readHistory(folder)).toEqual({
    commit: expect.stringMatching(/^[\da-f]{40}$/),
    changes: [['recent', 'untracked'], ['newest'], ['recent']],
  });
});
