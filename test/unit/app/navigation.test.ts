import { describe, expect, it } from 'vitest';
import { isRouteInPackage, type LmsPackageConfig } from '#lms';
import { hasNavigationBar, listNavigationLinks } from '../../../src/app/platform/routes/navigation.ts';
import { parseRoute } from '../../../src/app/platform/routes/route.ts';

const routeOf = (hash: string) => parseRoute(hash, ['01-first', '02-second']);

describe('the navigation bar', () => {
  it.each([
    ['#/', []],
    ['#/course', [['course', 'page']]],
    ['#/brief/01-first', [['course', 'true']]],
    ['#/skills', [['course', 'true']]],
    ['#/sandbox', [['sandbox', 'page']]],
    ['#/practice', [['practice', 'page']]],
    ['#/practice/question/quorum', [['practice', 'true']]],
    ['#/practice/study/readiness/70-284', [['practice', 'true']]],
    ['#/practice/tasks', [['practice', 'true']]],
    ['#/exams', [['exams', 'page']]],
    ['#/practice/planning', [['exams', 'true']]],
    ['#/handbook/quorum', [['handbook', 'true']]],
    ['#/class', [['class', 'page']]],
    ['#/trainer', [['class', 'true']]],
    ['#/settings', [['settings', 'page']]],
  ])('marks the current section at %s', (hash, expected) => {
    const marked = listNavigationLinks(routeOf(hash), null).filter(({ current }) => current !== undefined);
    expect(marked.map(({ id, current }) => [id, current])).toEqual(expected);
    expect(hasNavigationBar(routeOf(hash))).toBe(true);
  });

  it.each([
    '#/play/01-first',
    '#/try/quorum',
    '#/sandbox/active-passive',
    '#/trainer/c1/projector',
    '#/trainer/c1/seat1',
  ])('is absent at %s', (hash) => expect(hasNavigationBar(routeOf(hash))).toBe(false));

  it.each([
    ['a single level', ['01-first'], null, ['briefing', 'settings']],
    ['an exam', [], 'planning', ['exam', 'settings']],
    [
      'the course',
      ['01-first', '02-second'],
      null,
      ['course', 'sandbox', 'practice', 'exams', 'handbook', 'settings'],
    ],
  ])('has only working links in a SCORM package of %s', (_name, levels, exam, expected) => {
    const lmsPackage: LmsPackageConfig = { version: '2004', levels, exam };
    const links = listNavigationLinks(routeOf('#/settings'), lmsPackage);
    expect(links.map(({ id }) => id)).toEqual(expected);
    expect(links.filter(({ href }) => !isRouteInPackage(lmsPackage, href))).toEqual([]);
  });
});
