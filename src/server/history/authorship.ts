import { ADMINISTRATOR_NAME, type Authorship } from '#classroom';
import { ADMINISTRATOR } from '../accounts/instructor-accounts.ts';
import type { ServerServices } from '../services.ts';

/** The teachers of an LMS course share one identity, which has no account. */
const LMS_TEACHER_NAME = 'LMS';

/** Returns the name and the time under which an instructor's change is recorded. */
export async function getAuthorship(
  { accounts, exams }: ServerServices,
  instructor: string,
): Promise<Authorship> {
  const account = (await accounts.list()).find(({ id }) => id === instructor);
  const by = account?.name ?? (instructor === ADMINISTRATOR ? ADMINISTRATOR_NAME : LMS_TEACHER_NAME);
  return { at: exams.now(), by };
}
