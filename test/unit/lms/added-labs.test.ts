import { expect, it } from 'vitest';
import { computePackageResult } from '#lms';
import { createGradeRecord } from '../../../src/app/lms/legacy-grades.ts';
import { GRADES_KEY, parseGradeRecord } from '../../../src/app/lms/package-attempt.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';

const [OLD_LAB, NEW_LAB] = ['61-replace-a-drive', '69-two-nodes-and-a-witness'];

it.each([
  { first: [OLD_LAB], result: { grade: 100, status: 'passed' } },
  { first: [OLD_LAB, NEW_LAB], result: { grade: 50, status: 'incomplete' } },
])('a standalone lab counts only if the attempt began with it: $first', async ({ first, result }) => {
  const store = createInMemoryStore();
  const config = { version: '2004', levels: [OLD_LAB, NEW_LAB], exam: null, grading: 2 } as const;
  const open = async (levels: readonly string[]) => {
    await createGradeRecord(store, { ...config, levels }, { grade: 0, status: 'incomplete' });
    return parseGradeRecord(await store.read(GRADES_KEY));
  };
  const labs = { [OLD_LAB]: { points: 100, runs: 1, status: 'passed' } };
  await store.write(GRADES_KEY, { ...(await open(first)), labs });
  expect(computePackageResult(config, await open(config.levels))).toMatchObject(result);
});

it('a lab that was added to a standalone module does not count in an attempt from 2261d448', async () => {
  const store = createInMemoryStore();
  const config = { version: '2004', levels: [NEW_LAB, '74-patch-script'], exam: null, grading: 2 } as const;
  const labs = { [NEW_LAB]: { points: 100, runs: 1, status: 'passed' } };
  await store.write(GRADES_KEY, { policy: 2, labs, knowsOptionalLabs: true, knowsStandaloneLabs: true });
  await createGradeRecord(store, config, { grade: 100, status: 'passed' });
  const record = parseGradeRecord(await store.read(GRADES_KEY));
  expect(record.exempt).toEqual(['74-patch-script']);
  expect(computePackageResult(config, record)).toMatchObject({ grade: 100, status: 'passed' });
});
