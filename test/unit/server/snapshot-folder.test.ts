import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SnapshotFolder } from '#server';

it('keeps the last snapshot of seven days and two upgrades, whatever the dates, and all replaced data', async () => {
  const root = mkdtempSync(join(tmpdir(), 'cluster-room-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = new SnapshotFolder(root);
  const labels = [
    ...(['replaced', 'replaced', 'upgrade-a', 'upgrade-b', 'upgrade-c', 'upgrade-c', 'daily-2099'] as const),
    ...[1, 2, 3, 4, 5, 6, 7, 7].map((day) => `daily-${day}` as const),
    ...Array.from({ length: 9 }, () => 'damaged' as const),
  ];
  for (const label of labels) {
    writeFileSync(folder.getNextPath(label), '');
    await folder.rotate();
  }
  const kept = readdirSync(folder.path).map((name) => name.replace(/^\d+-|\.backup$/g, ''));
  expect(kept.join(' ')).toBe(
    'replaced replaced upgrade-b upgrade-c daily-1 daily-2 daily-3 daily-4 daily-5 daily-6 daily-7 damaged',
  );
  expect(folder.listGood()[0]?.path).toMatch(/000015-daily-7\.backup$/);
});
