import type { RoomReport, Sitting, Task } from '#exam';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { createPacer, createSession, type Session } from '#session';
import { enterClassSession, leaveGame } from '../game/enter-game.ts';
import type { Game } from '../game/game.ts';
import { holdRun, runIsOurs } from '../game/hold-run.ts';
import type { Services } from '../services/services.ts';
import type { Keeper } from '../store/keeper.ts';
import { isRecord } from '../store/parse.ts';
import type { RunRecord } from '../store/runs.ts';
import type { ExamPlace, RoomPlace } from './exam-place.ts';
import { noteRoom } from './open-room.ts';

/** A room among the tasks of an exam. */
export type RoomTask = Extract<Task, { kind: 'room' }>;

/** The level with nothing that helps: no coach, no hints, no steps, nothing that can be taken back. */
function examined({ coach: _, ...level }: CompiledLevel): CompiledLevel {
  return { ...level, isTest: true, objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })) };
}

/** Opens a save of a room; throws when it is none. */
async function openRoomSave(save: unknown, level: CompiledLevel): Promise<Session> {
  const opened = await openAnySave(save, (id) => (id === level.id ? level : null));
  if (!opened.ok) throw new Error(`${level.id}: ${opened.error.path} ${opened.error.detail}`);
  return opened.value;
}

/** Resolves when no other tab has the room any more. */
export const roomIsFree = ({ rooms }: ExamPlace, task: RoomTask): Promise<void> =>
  runIsOurs(rooms.keyOf(task.id));

/** The run of a room as this browser has it. */
export async function readRoom(
  keeper: Keeper,
  { keyOf }: Pick<RoomPlace, 'keyOf'>,
  levelId: string,
): Promise<RunRecord | null> {
  const run = await keeper.read(keyOf(levelId));
  return isRecord(run) ? (run as unknown as RunRecord) : null;
}

let entering: Promise<unknown> = Promise.resolve();

/** Enters a room of an exam, or goes on in it; null while another tab has it. */
export function enterRoom(services: Services, place: ExamPlace, task: RoomTask): Promise<Game | null> {
  // One after the other: a game that nobody closes would go on writing.
  const entry = entering.then(() => enter(services, place, task));
  entering = entry.catch(() => {});
  noteRoom(entry);
  return entry;
}

async function enter(services: Services, place: ExamPlace, task: RoomTask): Promise<Game | null> {
  const { rooms, pageOf } = place;
  const key = rooms.keyOf(task.id);
  // What is still open writes down its newest deeds first: it may be this very room.
  await leaveGame();
  if (!(await holdRun(key))) return null;
  const level = examined(await rooms.load(task.id));
  const run = await readRoom(services.keeper, rooms, task.id);
  const session =
    run === null ? createSession({ level, seed: task.seed }) : await openRoomSave(run.save, level);
  return enterClassSession(services, session, run ?? { hints: {}, joined: [] }, {
    isOwn: true,
    home: pageOf('room'),
    tasks: pageOf(),
    makePacer: createPacer,
    async keep(record) {
      await services.keeper.write(key, record);
      rooms.onKept?.(record);
    },
  });
}

/** The rooms of an exam that has ended: their saves, and what came of each. Those in which nothing was done are left out. */
export async function gatherRooms(
  keeper: Keeper,
  place: RoomPlace,
  sitting: Sitting,
): Promise<{ readonly saves: Record<string, unknown>; readonly reports: ReadonlyMap<string, RoomReport> }> {
  await entering;
  await leaveGame();
  const saves: Record<string, unknown> = {};
  const reports = new Map<string, RoomReport>();
  for (const task of sitting.tasks) {
    if (task.kind !== 'room') continue;
    const run = await readRoom(keeper, place, task.id);
    if (run === null) continue;
    saves[task.id] = run.save;
    reports.set(task.id, (await openRoomSave(run.save, await place.load(task.id))).report());
  }
  return { saves, reports };
}

/** Forgets the rooms of an exam: its evidence has them. */
export async function forgetRooms(
  keeper: Keeper,
  { keyOf }: Pick<RoomPlace, 'keyOf'>,
  sitting: Sitting,
): Promise<void> {
  for (const task of sitting.tasks) if (task.kind === 'room') await keeper.remove(keyOf(task.id));
}

/** A room of an exam that was marked, to look back at. */
export const openPastRoom = async ({ load }: RoomPlace, save: unknown, levelId: string): Promise<Session> =>
  openRoomSave(save, await load(levelId));
