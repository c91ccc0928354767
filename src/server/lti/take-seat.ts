import { randomInt } from 'node:crypto';
import { type ClassRecord, LONGEST_NAME, lineOf, numberedName } from '#classroom';
import type { CompiledLevel } from '#levels';
import { makeClass } from '../new-class.ts';
import { hashOfToken, SEEDS } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { LtiStore } from './lti-store.ts';
import { keyOf } from './platforms.ts';
import { type Launch, NoLaunch } from './read-launch.ts';

/** Room for the number of somebody who is called like another. */
const SPARE = 5;

/** A name as a class takes it; empty when nothing of it can be taken. */
function nameFrom(given: string): string {
  const short = Array.from(given.trim())
    .slice(0, LONGEST_NAME - SPARE)
    .join('');
  const parsed = lineOf(LONGEST_NAME).safeParse(short);
  return parsed.success ? parsed.data : '';
}

/** What the learner's browser needs to sit down. */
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
  // The same at each launch: the learner's other browsers keep theirs.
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
      `A link of ${platform.issuer} asks for the level ${JSON.stringify(levelId.slice(0, 80))}. Give it the custom parameter level=01-first-cluster, or another level.`,
    );
  const title = nameFrom(link.title ?? '') || nameFrom(level.texts['en']?.title ?? '') || levelId;
  return makeClass(store, id, level, { title, levelId, seeds: 'own', clock: 'own' });
}

/** Adds the seat unless it is there. Who has no name gets a number, and who is called like another gets one behind it. */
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
