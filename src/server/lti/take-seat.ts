import { randomInt } from 'node:crypto';
import { type ClassRecord, LONGEST_NAME, lineOf, numberedName } from '#classroom';
import type { CompiledLevel } from '#levels';
import { makeClass } from '../new-class.ts';
import { hashOfToken, SEEDS } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { LtiStore } from './lti-store.ts';
import { keyOf } from './platforms.ts';
import { type Launch, NoLaunch } from './read-launch.ts';

/** Characters reserved for the number that is appended to a duplicate name. */
const SPARE = 5;

/** Trims and truncates a name. Returns an empty string if the result is not a valid name. */
function nameFrom(given: string): string {
  const short = Array.from(given.trim())
    .slice(0, LONGEST_NAME - SPARE)
    .join('');
  const parsed = lineOf(LONGEST_NAME).safeParse(short);
  return parsed.success ? parsed.data : '';
}

/** The credentials with which the learner's browser opens the seat. */
export interface TakenSeat {
  readonly pin: string;
  readonly token: string;
}

interface Stores {
  readonly store: ClassStore;
  readonly lti: LtiStore;
  readonly secret: string;
}

/** Each link is a class, which is created at the first launch. Every launch updates the class's grade column. */
export async function openClass(
  { store, lti }: Stores,
  loadLevel: (id: string) => CompiledLevel | null,
  launch: Launch,
): Promise<ClassRecord> {
  const { line, deployment, link, level, lineItem } = launch;
  const classId = hashOfToken(JSON.stringify([keyOf(line.platform), deployment, link.id, level]));
  const room = (await store.classBy('id', classId)) ?? (await classOf(store, classId, loadLevel, launch));
  if (lineItem !== '') await lti.setGradeColumn(classId, lineItem);
  return room;
}

export const seatIdOf = (room: ClassRecord, { learner }: Launch): string =>
  hashOfToken(JSON.stringify([room.id, learner]));

export async function takeSeat(
  { store, lti, secret }: Stores,
  room: ClassRecord,
  launch: Launch,
): Promise<TakenSeat> {
  const platform = keyOf(launch.line.platform);
  const seat = seatIdOf(room, launch);
  // The token is the same for every launch, so the learner's other browsers keep their access.
  const token = hashOfToken(`seat ${secret} ${seat}`);
  await addSeat(store, room, { id: seat, name: nameFrom(launch.name), tokenHash: hashOfToken(token) });
  const { learner, lineItem } = launch;
  await lti.seatLaunched(
    { seat, platform, learner, lineItem },
    { classId: room.id, tokenHash: hashOfToken(token) },
  );
  return { pin: room.pin, token };
}

async function classOf(
  store: ClassStore,
  id: string,
  loadLevel: (id: string) => CompiledLevel | null,
  { line: { platform }, link, level: levelId }: Launch,
): Promise<ClassRecord> {
  const level = loadLevel(levelId);
  if (level === null)
    throw new NoLaunch(
      'noLevel',
      `A link in ${platform.issuer} specifies the unknown level ${JSON.stringify(levelId.slice(0, 80))}. Set its custom parameter to a valid level ID, such as level=01-first-cluster.`,
    );
  const title = nameFrom(link.title ?? '') || nameFrom(level.texts['en']?.title ?? '') || levelId;
  return makeClass(store, id, level, { title, levelId, seeds: 'own', clock: 'own' });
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
    const called = name === '' ? numberedName(number) : number === 1 ? name : `${name} ${number}`;
    await store.addSeat({ id, classId, name: called, seed: randomInt(SEEDS) }, tokenHash, Date.now());
  }
}
