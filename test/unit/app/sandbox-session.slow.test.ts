import { describe, expect, it } from 'vitest';
import { buildRackViewModel, layoutRoom } from '#rack/model';
import {
  buildLabFromDefinition,
  createStepRunner,
  type LabDefinition,
  previewStepCommands,
  type ScenarioStep,
} from '#scenarios';
import { sessionToScriptTarget } from '#session';
import { createSandboxSession } from '../../../src/app/questions/sandbox-session.ts';
import { readQuestionSetups } from '../../../src/cli/questions/read-question-setups.ts';
import {
  listBuiltInQuestionFiles,
  readExamObjectives,
  readQuestionFile,
} from '../../../src/cli/questions/read-questions.ts';

const objectives = readExamObjectives();
const questions = listBuiltInQuestionFiles().flatMap((path) => {
  const read = readQuestionFile(path, objectives.ok ? objectives.value : []);
  return read.ok ? read.value.map(({ item }) => item) : [];
});
// Serialize the data as it would be for the browser.
const rooms = JSON.parse(JSON.stringify(readQuestionSetups())) as Readonly<Record<string, LabDefinition>>;

function enter(id: string) {
  const built = buildLabFromDefinition(rooms[id] as LabDefinition);
  if (!built.ok) throw new Error(`${id}: ${built.error}`);
  return { lab: built.value, session: createSandboxSession(id, built.value, {}, null) };
}

describe('question sandbox', () => {
  it.each(questions)('$id behaves as it does during validation', (item) => {
    const { lab, session } = enter(item.id);
    const { racks, devices, ports } = layoutRoom(buildRackViewModel(session.frame().world), 'rear');
    const { entities } = session.frame().world;
    expect(devices.size).toBe(Object.keys(entities.device).length);
    expect(ports.size).toBe(Object.keys(entities.port).length);
    const places = [...devices.values()].map(({ x, y }) => `${x} ${y}`);
    expect(new Set(places).size).toBe(places.length);
    expect(racks.every(({ units }) => units <= 42)).toBe(true);
    // The correct answer must also work when a user tries it in the sandbox.
    const right = item.options.find((option) => option.right === true);
    const steps = [...(item.steps ?? []), ...(right?.do ?? []), ...(right?.do ? (item.goal ?? []) : [])];
    const runStep = createStepRunner({ ...lab, stage: sessionToScriptTarget(session) });
    const failed = [...steps, ...(right?.holds ?? [])].map((step) => runStep(step as ScenarioStep));
    expect(failed.filter((wrong) => wrong !== null)).toEqual([]);
  });

  it('resumes after a reload, and restarts if the stored log is invalid', () => {
    const { lab, session } = enter('past-the-threshold');
    const [[failure] = []] = previewStepCommands(lab, rooms['past-the-threshold']?.steps ?? []);
    if (failure === undefined) throw new Error('The first step has no command.');
    session.submit(failure);
    session.advanceTo((session.frame().world.now + 60_000) as never);
    const snapshot = { at: session.frame().world.now, log: session.log() };
    expect(createSandboxSession('again', lab, {}, snapshot).hash()).toBe(session.hash());
    const foreign = { ...snapshot, log: [{ ...snapshot.log[0], command: { type: 'nonsense' } }] };
    expect(createSandboxSession('again', lab, {}, foreign as never).log()).toEqual([]);
  });
});
