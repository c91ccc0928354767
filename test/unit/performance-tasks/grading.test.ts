import { describe, expect, it } from 'vitest';
import { compileTask } from '#levels';
import { createSession, gradeTask } from '#session';
import { readYamlFile } from '../../../src/courseware/yaml-source.ts';
import { stripSolutionAndHints } from '../../../src/server/exam/exam-content.ts';
import { performTask, readTask } from '../../support/performance-tasks.ts';

const { level } = readTask('task-failback-window');

describe('grading a performance task', () => {
  it('does not count a state that was reached and then undone', () => {
    const session = performTask(level, level.reference);
    expect(gradeTask(session).isSolved).toBe(true);
    session.submit({ type: 'setGroupProperties', group: 'EVS1', failback: { kind: 'prevent' } });
    expect(gradeTask(session).isSolved).toBe(false);
  });

  it('counts an outage that the last action starts, without changing the run', () => {
    const session = performTask(level, level.reference);
    session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE1' });
    const before = [session.hash(), session.frame().world.events.length];
    expect(gradeTask(session).checks).toContainEqual({ id: 'users', isMet: false });
    expect([session.hash(), session.frame().world.events.length]).toEqual(before);
  });

  it('does not end the run or meet an objective when the task is solved', () => {
    expect(performTask(level, level.reference).frame().world.goal).toMatchObject({
      outcome: 'running',
      objectives: [],
    });
  });

  it('sends a hosted exam the requirements, but nothing that reveals the solution', () => {
    const sent = stripSolutionAndHints(level);
    expect(JSON.stringify([sent.texts, sent.task, sent.reference])).not.toMatch(/preferred|22-4/i);
    expect(sent.texts['en']?.objectives['users']?.title).toBe('Do not interrupt users.');
    expect(gradeTask(createSession({ level: sent, seed: 1 })).isSolved).toBe(false);
  });
});

describe('task file', () => {
  const read = (path: string) => readYamlFile(`levels/${path}.yaml`);
  const file = read('tasks/failback-window');
  const compileWith = (changes: object) =>
    compileTask(level.id, {
      task: { ...(file.value as object), ...changes },
      readEnvironment: (name) => read(`tasks/environments/${name}`).value,
      readPreset: (name) => read(`presets/${name}`).value,
      locate: ([, ...path]) => file.locate(path),
    });
  const checks = { other: [{ of: 'users', has: { connected: true } }] };

  it('reports checks without text, and text and mistakes without a check', () => {
    const compiled = compileWith({ checks });
    expect(compiled.ok ? [] : compiled.error.map(({ path }) => path)).toEqual(
      expect.arrayContaining(['text.de.checks', 'text.en.checks.window', 'mistakes[0].fails']),
    );
  });

  it('has a hash that covers the checks, so that evidence cannot substitute easier ones', () => {
    const easier = Object.fromEntries(['owner', 'window', 'users'].map((id) => [id, checks.other]));
    const hashOf = (changes: object) => {
      const compiled = compileWith(changes);
      return compiled.ok ? compiled.value.level.hash : expect.fail();
    };
    expect(hashOf({ handbook: 'owners' })).toBe(level.hash);
    expect(hashOf({ checks: easier })).not.toBe(level.hash);
  });
});
