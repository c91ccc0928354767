import { randomInt } from 'node:crypto';
import { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH, placeholderName } from '#classroom';
import type { Activity } from '../classes/class-kinds.ts';
import { createEnrollment } from '../exam/hosted-exam-service.ts';
import { hashToken, SEED_UPPER_BOUND } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import type { LtiContext } from './lti-context.ts';
import { getRegistrationId } from './platforms.ts';
import { LaunchError, type LinkLaunch } from './verify-launch.ts';

/** Characters reserved for the number that is appended to a duplicate name. */
const SUFFIX_LENGTH = 5;

/** Trims and truncates a name. Returns an empty string if the result is not a valid name. */
export function sanitizeName(given: string): string {
  const short = Array.from(given.trim())
    .slice(0, MAX_DISPLAY_NAME_LENGTH - SUFFIX_LENGTH)
    .join('');
  const parsed = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH).safeParse(short);
  return parsed.success ? parsed.data : '';
}

export const deriveLtiSeatId = (activity: Activity, { user }: LinkLaunch): string =>
  hashToken(JSON.stringify([activity.id, user]));

/** Returns the key of the learner's seat, and creates the seat at their first launch. */
export async function assignLtiSeat(
  { services, lti, secret }: LtiContext,
  activity: Activity,
  launch: LinkLaunch,
): Promise<string> {
  const id = deriveLtiSeatId(activity, launch);
  // The key is the same for every launch, so the learner's other browsers keep their access.
  const key = hashToken(`seat ${secret} ${id}`);
  const tokenHash = hashToken(key);
  await addSeat(services, activity, { id, name: sanitizeName(launch.name), tokenHash });
  const { client, user: learner, lineItem } = launch;
  await lti.seatLaunched(
    { seat: id, platform: getRegistrationId(client.platform), learner, lineItem },
    { classId: activity.id, tokenHash },
  );
  return key;
}

/**
 * Adds the seat if it does not exist. A missing name is replaced by a number, and a duplicate gets a numeric
 * suffix.
 */
async function addSeat(
  { store }: ServerServices,
  { id: classId, kind, isLocked }: Activity,
  { id, name, tokenHash }: { readonly id: string; readonly name: string; readonly tokenHash: string },
): Promise<void> {
  const isExam = kind !== 'lab';
  for (let tries = 1; (await store.seatBy('id', id)) === null; tries++) {
    // The instructor can remove the activity during the launch. The next launch creates it again.
    if ((await store.activityById(classId)) === null) throw new LaunchError('old');
    // Releasing an exam's review locks admission, because the answers are then known.
    if (isExam && isLocked) throw new LaunchError('examLocked');
    const number = name === '' ? (await store.seatsOf(classId)).length + tries : tries;
    const uniqueName = name === '' ? placeholderName(number) : number === 1 ? name : `${name} ${number}`;
    const seat = { id, classId, name: uniqueName, seed: randomInt(SEED_UPPER_BOUND) };
    await store.addSeat(seat, tokenHash, Date.now(), isExam ? { enrollment: createEnrollment() } : {});
  }
}
