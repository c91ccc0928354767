import type { QuestionBank } from '#exam';

/** The last released bank from before performance tasks were added and questions were retired. */
export async function readBankOf8a3d0fce(): Promise<QuestionBank> {
  return (await import('../../src/released/archive/questions-8a3d0fce.js')).questions;
}

/** The last released bank from before case study questions had a `point`. */
export async function readBankOf265d97c9(): Promise<QuestionBank> {
  return (await import('../../src/released/archive/questions-265d97c9.js')).questions;
}
