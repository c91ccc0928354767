import { describe, expect, it } from 'vitest';
import { layoutRoom, viewModelOf } from '#rack/model';
import { foresee, type GivenRoom, openRoom, type Step, stepsIn } from '#scenarios';
import { stageOf } from '#session';
import { trialSession } from '../../../src/app/questions/trial-session.ts';
import { builtInItems, readItems, readObjectives } from '../../../src/cli/items/read-items.ts';
import { readRooms } from '../../../src/cli/items/read-rooms.ts';

const objectives = readObjectives();
const items = builtInItems().flatMap((path) => {
  const read = readItems(path, objectives.ok ? objectives.value : []);
  return read.ok ? read.value.map(({ item }) => item) : [];
});
// Serialize the data as it would be for the browser.
const rooms = JSON.parse(JSON.stringify(readRooms())) as Readonly<Record<string, GivenRoom>>;

function enter(id: string) {
  const built = openRoom(rooms[id] as GivenRoom);
  if (!built.ok) throw new Error(`${id}: ${built.error}`);
  return { lab: built.value, session: trialSession(id, built.value, {}, null) };
}

describe('question sandbox', () => {
  it.each(items)('$id behaves as it does during validation', (item) => {
    const { lab, session } = enter(item.id);
    const { racks, devices, ports } = layoutRoom(viewModelOf(session.frame().world), 'rear');
    const { entities } = session.frame().world;
    expect(devices.size).toBe(Object.keys(entities.device).length);
    expect(ports.size).toBe(Object.keys(entities.port).length);
    const places = [...devices.values()].map(({ x, y }) => `${x} ${y}`);
    expect(new Set(places).size).toBe(places.length);
    expect(racks.every(({ units }) => units <= 42)).toBe(true);
    // The correct answer must also work when a user tries it in the sandbox.
    const right = item.options.find((option) => option.right === true);
    const way = [...(item.steps ?? []), ...(right?.do ?? []), ...(right?.do ? (item.goal ?? []) : [])];
    const take = stepsIn({ ...lab, stage: stageOf(session) });
    const failed = [...way, ...(right?.holds ?? [])].map((step) => take(step as Step));
    expect(failed.filter((wrong) => wrong !== null)).toEqual([]);
  });

  it('resumes after a reload, and restarts if the stored log is invalid', () => {
    const { lab, session } = enter('past-the-threshold');
    const [[failure] = []] = foresee(lab, rooms['past-the-threshold']?.steps ?? []);
    if (failure === undefined) throw new Error('The first step has no command.');
    session.submit(failure);
    session.advanceTo((session.frame().world.now + 60_000) as never);
    const lived = { at: session.frame().world.now, log: session.log() };
    expect(trialSession('again', lab, {}, lived).hash()).toBe(session.hash());
    const foreign = { ...lived, log: [{ ...lived.log[0], command: { type: 'nonsense' } }] };
    expect(trialSession('again', lab, {}, foreign as never).log()).toEqual([]);
  });
});
