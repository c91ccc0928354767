import {
  type Authorship,
  type GradingPolicy,
  getWeight,
  gradingSettings,
  type PolicyChange,
} from '#classroom';
import type { AnyClass } from '../classes/class-kinds.ts';
import { lockClass } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { appendHistory, findHistoryId, toHistoryActivity } from './history-store.ts';

const withDefaults = (policy: GradingPolicy = {}): GradingPolicy => ({
  ...policy,
  weight: getWeight(policy),
});

function listPolicyChanges(before: AnyClass, after: AnyClass): readonly PolicyChange[] {
  if (before.kind === 'course')
    return after.kind === 'course' && after.rule !== before.rule
      ? [{ kind: 'ruleChanged', from: before.rule, to: after.rule }]
      : [];
  // Nobody has a grade in an activity that has never been opened.
  if (after.kind === 'course' || before.grading?.openedAt === undefined) return [];
  return gradingSettings.flatMap((setting) => {
    const [from = null, to = null] = [before, after].map(({ grading }) => withDefaults(grading)[setting]);
    return from === to
      ? []
      : { kind: 'settingChanged', activity: toHistoryActivity(after), setting, from, to };
  });
}

/** Runs an update of a course or an activity, and records the changes that can affect existing grades. */
export async function withRecordedChanges(
  store: ClassStore,
  id: string,
  author: Authorship,
  update: () => Promise<void>,
): Promise<void> {
  const before = await store.classBy('id', id);
  await update();
  const after = await store.classBy('id', id);
  if (before === null || after === null) return;
  const historyId = await findHistoryId(store, after);
  for (const change of listPolicyChanges(before, after))
    await store.db.transaction().execute(async (db) => {
      await lockClass(db, historyId);
      await appendHistory(db, historyId, { ...change, ...author });
    });
}
