import type { TFunction } from 'i18next';
import type { ApiError } from './api-request.ts';

const codes = [
  'wrongPin',
  'wrongPassword',
  'notTrainer',
  'tooManyTries',
  'noServer',
  'diskFull',
  'databaseEncoding',
  'malformed',
  'needsPassword',
  'examNotOpen',
  'examClosed',
  'examEnded',
  'wrongWindow',
  'noExam',
  'noCertificate',
  'noTask',
  'appealed',
  'noLevel',
  'brokenLevel',
  'noClass',
  'noSeat',
  'nameTaken',
  'tooLong',
  'admissionLocked',
  'notReplayable',
  'reviewHeld',
  'needsCode',
  'wrongCode',
  'labClosed',
  'notOnRoster',
  'notAdministrator',
  'noInstructor',
  'userNameTaken',
  'badResponse',
  'noQuestions',
  'noQuestion',
  'noAttempt',
  'examInProgress',
  'noTopic',
  'tooManyActivities',
  'managedByLms',
  'notInChallenge',
  'designsPending',
  'notRestorable',
  'restoreActivityFirst',
  'restoreTraineeFirst',
  'restoreLaterVoidFirst',
  'noKeptGrade',
] as const;

/** Returns the localized message for an API error. */
export function formatApiError({ code, detail, cause }: ApiError, t: TFunction<'class'>): string {
  const known = codes.find((one) => one === (cause ?? code));
  return t(`error.${known ?? 'failed'}`, { detail });
}
