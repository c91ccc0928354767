import { beforeAll, expect, it } from 'vitest';
import { initI18n, loadTranslations } from '#i18n';
import { type Actor, exhaust, minutes } from '#kernel';
import { analyzeRunStepwise, createSession, type Session } from '#session';
import { nameFinding } from '../../../src/app/classroom/instructor/findings/finding-name.ts';
import { createEventFormatter } from '../../../src/app/play/debrief/event-formatter.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

/** Starts NODE2 in the first lab without connecting its network cable. */
function startNodeAs(actor: Actor) {
  const session = createSession({ level: getBuiltInLevel('00-first-five-minutes'), seed: 1 });
  session.submit({ type: 'pressPowerButton', device: 'NODE2' }, actor);
  session.advanceTo(minutes(5));
  return session;
}

function describeLastCommand(session: Session): string {
  const { events } = session.frame().world;
  const event = events.findLast(({ type }) => type === 'command.accepted') ?? expect.fail();
  return createEventFormatter(session.log(), events, String)(event);
}

it('names the step that a stuck trainee omitted', () => {
  const [finding = expect.fail()] = exhaust(analyzeRunStepwise(startNodeAs('trainee:ben'))).findings;
  expect([finding.status, nameFinding(finding)]).toEqual(['unfinished', 'NODE2 has no cable to LAN-SW1']);
});

it.each([
  ['trainee:ben', 'Press the power button of NODE2'],
  ['instructor', 'Instructor: Press the power button of NODE2'],
] as const)('describes an action of %s on the timeline', (actor, text) => {
  expect(describeLastCommand(startNodeAs(actor))).toBe(text);
});

it('does not attribute the removal of a fault to an instructor, because the sandbox has none', () => {
  const session = startNodeAs('trainee:ben');
  const fault = { fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  for (const type of ['injectFault', 'healFault'] as const) session.submit({ type, ...fault }, 'instructor');
  expect(describeLastCommand(session)).toMatch(/^(?!Instructor).*fault/i);
});
