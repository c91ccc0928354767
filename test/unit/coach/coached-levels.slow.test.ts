import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { initI18n, loadTranslations, setLanguage } from '#i18n';
import { contentLanguageIds } from '#i18n/languages';
import { ms } from '#kernel';
import { createObjectiveTracker, createSession, type Session } from '#session';
import { findConsolePath } from '../../../src/app/play/coach/console-paths.ts';
import { getNextSolutionStep } from '../../../src/app/play/coach/next-step.ts';
import { describeTask } from '../../../src/app/play/coach/task-text.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listUnknownLabels } from '../../support/interface-labels.ts';

const WAIT_MS = 15_000;
/** The coach highlights these commands in the rack room, so they need no written directions. */
const rackCommands = [
  'connectCable',
  'disconnectCable',
  'pressPowerButton',
  'holdPowerButton',
  'shutDownComputer',
  'removePart',
  'installPart',
  'resetBreaker',
  'orderPart',
  'enableArrayDisk',
];

// A design challenge is an open problem, so it has no steps for the coach to suggest.
const coachedLevelIds = listBuiltInLevelIds().filter((id) => {
  const { causes, challenge } = getBuiltInLevel(id).setup;
  return causes === undefined && challenge === undefined;
});

/** Follows the coach to the end of the run. Returns each command with the world in which it was suggested. */
function followCoach(session: Session): readonly (readonly [World, Command])[] {
  const suggested: (readonly [World, Command])[] = [];
  for (let step = getNextSolutionStep(session); step.kind !== 'ended'; step = getNextSolutionStep(session)) {
    const { world } = session.frame();
    if (step.kind === 'offPath' || suggested.length > 2 * session.level.reference.length)
      throw new Error(
        `The coach is stuck after ${JSON.stringify(suggested.slice(-2).map(([, one]) => one))}`,
      );
    if (step.kind === 'wait') session.advanceTo(ms(world.now + WAIT_MS));
    else {
      suggested.push([world, step.command]);
      session.submit(step.command);
    }
  }
  return suggested;
}

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});
afterEach(() => setLanguage('en'));

describe.each(coachedLevelIds)('level %s', (id) => {
  const start = () => createSession({ level: getBuiltInLevel(id), seed: 4 });

  it('earns gold with the coach, which has a goal, directions and a reason for every step', async () => {
    const session = start();
    const suggested = followCoach(session);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    const scripted = session.level.reference.map(({ command }) => [session.frame().world, command] as const);
    for (const language of contentLanguageIds) {
      await setLanguage(language);
      for (const [world, command] of [...suggested, ...scripted]) {
        const { goal, why, how = '' } = describeTask(world, command);
        const isHighlighted = rackCommands.includes(command.type) || findConsolePath(world, command) !== null;
        expect(why, goal).toBeDefined();
        expect(how === '', goal).toBe(isHighlighted);
        expect(`${goal} ${why} ${how}`).not.toMatch(/\{\{|undefined/);
        expect(listUnknownLabels(how, language)).toEqual([]);
      }
    }
  });

  it('opens with the preparation if the solution starts with one', () => {
    const session = start();
    const { progress, steps = [] } = createObjectiveTracker(session).current() ?? {};
    const saysToWait = progress?.isAwaited === true && steps.every(({ isDone }) => isDone);
    expect(saysToWait).toBe(getNextSolutionStep(session).kind === 'wait');
  });
});

it('refers to the hints for a command whose values its text does not fit', () => {
  const { world } = createSession({ level: getBuiltInLevel('04-first-virtual-server'), seed: 4 }).frame();
  expect(describeTask(world, { type: 'startClusterService', node: 'NODE1', switches: '/fixquorum' })).toEqual(
    {
      goal: expect.stringContaining('NODE1'),
      how: 'For detailed steps, see the hints for the current objective.',
    },
  );
});
