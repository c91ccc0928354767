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

export type RoomTask = Extract<Task, { kind: 'room' }>;

/** Disables the level's coach, hints, step list and undo. */
function examined({ coach: _, ...level }: CompiledLevel): CompiledLevel {
  return { ...level, isTest: true, objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })) };
}

/** Opens a lab's save. Throws if the save is invalid. */
async function openRoomSave(save: unknown, level: CompiledLevel): Promise<Session> {
  const opened = await openAnySave(save, (id) => (id === level.id ? level : null));
  if (!opened.ok) throw new Error(`${level.id}: ${opened.error.path} ${opened.error.detail}`);
  return opened.value;
}

/** Resolves when the lab is no longer open in another tab. */
export const roomIsFree = ({ rooms }: ExamPlace, task: RoomTask): Promise<void> =>
  runIsOurs(rooms.keyOf(task.id));

/** Returns the locally stored run of a lab, or null if there is none. */
export async function readRoom(
  keeper: Keeper,
  { keyOf }: Pick<RoomPlace, 'keyOf'>,
  levelId: string,
): Promise<RunRecord | null> {
  const run = await keeper.read(keyOf(levelId));
  return isRecord(run) ? (run as unknown as RunRecord) : null;
}

let entering: Promise<unknown> = Promise.resolve();

/** Starts or resumes a lab. Returns null if it is open in another tab. */
export function enterRoom(services: Services, place: ExamPlace, task: RoomTask): Promise<Game | null> {
  // Serialize the calls. Otherwise, an overlapping call could leave a game open that keeps autosaving.
  const entry = entering.then(() => enter(services, place, task));
  entering = entry.catch(() => {});
  noteRoom(entry);
  return entry;
}

async function enter(services: Services, place: ExamPlace, task: RoomTask): Promise<Game | null> {
  const { rooms, pageOf } = place;
  const key = rooms.keyOf(task.id);
  // Save any open game first, because it may be this lab.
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

/** Collects the saves and reports of a finished exam's labs. Labs without a saved run are omitted. */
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

/** Deletes an exam's lab runs after they have been copied into its evidence. */
export async function forgetRooms(
  keeper: Keeper,
  { keyOf }: Pick<RoomPlace, 'keyOf'>,
  sitting: Sitting,
): Promise<void> {
  for (const task of sitting.tasks) if (task.kind === 'room') await keeper.remove(keyOf(task.id));
}

/** Opens a lab from a graded exam for review. */
export const openPastRoom = async ({ load }: RoomPlace, save: unknown, levelId: string): Promise<Session> =>
  openRoomSave(save, await load(levelId));
