import { describe, expect, it } from 'vitest';
import {
  hrefOf,
  isSameScreen,
  MAX_SEED,
  parseRoute,
  type Route,
} from '../../../src/app/platform/routes/route.ts';
import { parseQuestionPath, questionRoute } from '../../../src/app/study/practice/question-route.ts';

const levels = ['01-first-cluster', '02-next'];

describe('routes', () => {
  const known: readonly Route[] = [
    { screen: 'title' },
    { screen: 'course', unknown: null },
    { screen: 'course', unknown: null, moduleId: 'quorum' },
    { screen: 'settings' },
    { screen: 'exams' },
    { screen: 'sandbox', sandboxId: null },
    { screen: 'briefing', levelId: '01-first-cluster' },
    { screen: 'briefing', levelId: '01-first-cluster', seed: 20_261_224 },
    { screen: 'play', levelId: '02-next', seed: null },
    { screen: 'play', levelId: '01-first-cluster', seed: 7 },
    { screen: 'play', levelId: '01-first-cluster', seed: MAX_SEED },
    { screen: 'debrief', levelId: '01-first-cluster' },
    { screen: 'practice', path: [] },
    { screen: 'practice', path: ['short', 'room'] },
    { screen: 'sandbox', sandboxId: null },
    { screen: 'sandbox', sandboxId: 'eight-nodes' },
    { screen: 'try', room: 'order-of-an-upgrade', back: null },
    { screen: 'try', room: 'order-of-an-upgrade', back: '#/practice/short/0f1e-22?x=1&y' },
  ];

  it.each(known.map((route) => [hrefOf(route), route] as const))(
    '%s parses to the route that produced it',
    (href, route) => {
      expect(parseRoute(href, levels)).toEqual(route);
    },
  );

  it.each([
    '#/nowhere',
    '#/play',
    '#/play/99-missing',
    '#/brief/01-first-cluster/more',
    '#/play/01-first-cluster?seed=-1',
    '#/play/01-first-cluster?seed=1e3',
    `#/play/01-first-cluster?seed=${MAX_SEED + 1}`,
    '#/__proto__',
    '#/play/constructor',
    '#/settings/01-first-cluster',
    '#/exam',
    '#/sandbox/nine-nodes',
    '#/sandbox/nlb/1',
    '#/try',
    '#/try/a/b',
    '#/try/<b>',
    '#/<script>alert(1)</script>',
  ])('%s opens the course map, which reports the unknown link', (hash) => {
    expect(parseRoute(hash, levels)).toEqual({ screen: 'course', unknown: hash });
  });

  it('ignores an external return link in a sandbox URL', () => {
    const elsewhere = `#/try/a?back=${encodeURIComponent('https://elsewhere.example/#/')}`;
    expect(parseRoute(elsewhere, levels)).toEqual({ screen: 'try', room: 'a', back: null });
  });

  it('restores a question and its answer from the URL', () => {
    const asked = { id: 'pairs', seed: 7, answer: ['a', '', 'c-1'], scope: '70-284.storage' };
    const route = parseRoute(hrefOf(questionRoute(asked)), levels);
    expect(route.screen === 'practice' && parseQuestionPath(route.path ?? [])).toEqual(asked);
    expect(parseQuestionPath([])).toBeNull();
    const fresh = { ...asked, seed: null, answer: [], scope: null };
    expect(parseQuestionPath(['question', 'pairs'])).toEqual(fresh);
    const unanswered = parseRoute(hrefOf(questionRoute(fresh)), levels);
    expect(unanswered.screen === 'practice' && parseQuestionPath(unanswered.path ?? [])).toEqual(fresh);
  });

  it('opens the course map for the link of the former short course', () => {
    expect(hrefOf(parseRoute('#/short-course', []))).toBe('#/course/core');
    expect(hrefOf(parseRoute('#/skills', []))).toBe('#/course/library');
  });

  it('opens the title screen if the URL has no hash', () => {
    expect(parseRoute('', levels)).toEqual({ screen: 'title' });
  });

  it('preserves focus when only the seed changes', () => {
    const levelId = '01-first-cluster';
    expect(isSameScreen({ screen: 'play', levelId, seed: null }, { screen: 'play', levelId, seed: 7 })).toBe(
      true,
    );
    expect(isSameScreen({ screen: 'play', levelId, seed: 7 }, { screen: 'debrief', levelId })).toBe(false);
    const desks = { screen: 'trainer', classId: 'c', view: 'desks' } as const;
    expect(isSameScreen(desks, { ...desks, view: 'projector' })).toBe(false);
    expect(isSameScreen({ screen: 'briefing', levelId }, { screen: 'briefing', levelId: '02-next' })).toBe(
      false,
    );
  });
});
