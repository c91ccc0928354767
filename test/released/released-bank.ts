import type { QuestionBank } from '#exam';
import { loadArchivedQuestions } from '../../src/released/load-archive.ts';
import { releases } from '../../src/released/releases.ts';

export async function readReleasedBank(commit: string): Promise<QuestionBank> {
  const release = releases.find((one) => one.commit === commit);
  if (release === undefined) throw new Error(`${commit} is not an archived release`);
  return (await loadArchivedQuestions(release)).questions;
}
