import { stock } from 'virtual:items';
import { type Evidence, type Stock, wasGradedWith } from '#exam';
import { hashOf } from '#kernel';
import type { RunningExam } from './exam-record.ts';

/** The digest of the bank in release 8a3d0fce, which did not record one with its exams. */
const UNRECORDED_BANK = '4259e226f4be3a14';

export const bankDigest = ({ items, exams, rooms }: Stock): string => hashOf({ items, exams, rooms });

async function findBank(matches: (bank: Stock) => boolean): Promise<Stock> {
  if (matches(stock)) return stock;
  const { findArchivedQuestions } = await import('#released');
  return (await findArchivedQuestions(matches)) ?? stock;
}

/** The questions, keys and exam rules that were current when the exam started. */
export const bankOfExam = ({ bank = UNRECORDED_BANK }: RunningExam): Promise<Stock> =>
  findBank((candidate) => bankDigest(candidate) === bank);

/** The bank that a finished exam was graded with. */
export const bankOfEvidence = (evidence: Evidence): Promise<Stock> =>
  findBank((candidate) => wasGradedWith(evidence, candidate));
