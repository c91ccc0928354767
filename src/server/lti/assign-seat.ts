import { randomInt } from 'node:crypto';
import { type ClassRecord, createTextLineSchema, MAX_DISPLAY_NAME_LENGTH, placeholderName } from '#classroom';
import type { CompiledLevel } from '#levels';
import { getOrCreateClass } from '../new-class.ts';
import { hashToken, SEED_UPPER_BOUND } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { LtiStore } from './lti-store.ts';
import { getRegistrationId } from './platforms.ts';
import { LaunchError, type VerifiedLaunch } from './verify-launch.ts';

/** Characters reserved for the number that is appended to a duplicate name. */
const SUFFIX_LENGTH = 5;

/** Trims and truncates a name. Returns an empty string if the result is not a valid name. */
function sanitizeName(given: string): string {
  const short = Array.from(given.trim())
    .slice(0, MAX_DISPLAY_NAME_LENGTH - SUFFIX_LENGTH)
    .join('');
  const parsed = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH).safeParse(short);
  return parsed.success ? parsed.data : '';
}

/** The credentials with which the learner's browser opens the seat. */
export interface SeatCredentials {
  readonly pin: string;
  readonly token: string;
}

interface Stores {
  readonly store: ClassStore;
  readonly lti: LtiStore;
  readonly secret: string;
}

/** Returns the class for an LMS link, creating it at the first launch, and updates its grade column. */
export async function getOrCreateLtiClass(
  { store, lti }: Stores,
  loadLevel: (id: string) => CompiledLevel | null,
  launch: VerifiedLaunch,
): Promise<ClassRecord> {
  const { line, deployment, link, level, lineItem } = launch;
  const classId = hashToken(JSON.stringify([getRegistrationId(line.platform), deployment, link.id, level]));
  const classRecord =
    (await store.classBy('id', classId)) ?? (await createLtiClass(store, classId, loadLevel, launch));
  if (lineItem !== '') await lti.setGradeColumn(classId, lineItem);
  return classRecord;
}

export const deriveLtiSeatId = (classRecord: ClassRecord, { learner }: VerifiedLaunch): string =>
  hashToken(JSON.stringify([classRecord.id, learner]));

export async function assignLtiSeat(
  { store, lti, secret }: Stores,
  classRecord: ClassRecord,
  launch: VerifiedLaunch,
): Promise<SeatCredentials> {
  const platform = getRegistrationId(launch.line.platform);
  const seat = deriveLtiSeatId(classRecord, launch);
  // The token is the same for every launch, so the learner's other browsers keep their access.
  const token = hashToken(`seat ${secret} ${seat}`);
  await addSeat(store, classRecord, {
    id: seat,
    name: sanitizeName(launch.name),
    tokenHash: hashToken(token),
  });
  const { learner, lineItem } = launch;
  await lti.seatLaunched(
    { seat, platform, learner, lineItem },
    { classId: classRecord.id, tokenHash: hashToken(token) },
  );
  return { pin: classRecord.pin, token };
}

async function createLtiClass(
  store: ClassStore,
  id: string,
  loadLevel: (id: string) => CompiledLevel | null,
  { line: { platform }, link, level: levelId }: VerifiedLaunch,
): Promise<ClassRecord> {
  const level = loadLevel(levelId);
  if (level === null)
    throw new LaunchError(
      'noLevel',
      `A link in ${platform.issuer} specifies the unknown level ${JSON.stringify(levelId.slice(0, 80))}. Set its custom parameter to a valid level ID, such as level=01-first-cluster.`,
    );
  const title = sanitizeName(link.title ?? '') || sanitizeName(level.texts['en']?.title ?? '') || levelId;
  return getOrCreateClass(store, id, level, { title, levelId, seeds: 'own', clock: 'own' });
}

/**
 * Adds the seat if it does not exist. A missing name is replaced by a number, and a duplicate gets a numeric
 * suffix.
 */
async function addSeat(
  store: ClassStore,
  { id: classId }: ClassRecord,
  { id, name, tokenHash }: { readonly id: string; readonly name: string; readonly tokenHash: string },
): Promise<void> {
  for (let tries = 1; (await store.seatBy('id', id)) === null; tries++) {
    const number = name === '' ? (await store.seatsOf(classId)).length + tries : tries;
    const uniqueName = name === '' ? placeholderName(number) : number === 1 ? name : `${name} ${number}`;
    await store.addSeat(
      { id, classId, name: uniqueName, seed: randomInt(SEED_UPPER_BOUND) },
      tokenHash,
      Date.now(),
    );
  }
}
