import type { TFunction } from 'i18next';
import type { Refused } from './ask-server.ts';

const codes = [
  'wrongPin',
  'wrongPassword',
  'notTrainer',
  'tooManyTries',
  'noServer',
  'malformed',
  'needsPassword',
  'examNotOpen',
  'examClosed',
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
] as const;

/** Returns the localized message for an API error. */
export function errorText({ code, detail }: Refused, t: TFunction<'class'>): string {
  const known = codes.find((one) => one === code);
  return t(`error.${known ?? 'failed'}`, { detail });
}
