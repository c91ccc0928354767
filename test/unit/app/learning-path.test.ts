import { stock } from 'virtual:items';
import { type ModuleQuestion, moduleIndex } from 'virtual:learning-path';
import { levelIndex } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import {
  coreParts,
  coreSteps,
  findNextCoreStep,
  followsCore,
  hasSkippedLab,
  preferCoreStep,
} from '../../../src/app/platform/progress/core-course.ts';
import {
  findModuleOfLevel,
  formatLabNumber,
  isExtraLab,
  levelsInTeachingOrder,
} from '../../../src/app/platform/progress/course-order.ts';
import {
  completeStep,
  findNextStep,
  getStepRoute,
  hasMovedPast,
  isStepCompleted,
  listCountedSteps,
  moveToStep,
  pathSteps,
  selectSteps,
} from '../../../src/app/platform/progress/learning-path.ts';
import {
  findRoutePosition,
  getRouteProgress,
  learningRoutes,
} from '../../../src/app/platform/progress/learning-routes.ts';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import { isTaughtInModule } from '../../../src/app/platform/progress/module-questions.ts';
import { recommendNextLevel } from '../../../src/app/platform/progress/next-level.ts';
import { emptyProgress, type Progress, parseProgress } from '../../../src/app/platform/progress/progress.ts';
import { suggestStartingModule } from '../../../src/app/platform/progress/starting-module.ts';
import { findLabForQuestion } from '../../../src/app/platform/progress/topic-labs.ts';

const tracks = learningRoutes.filter(({ kind }) => kind === 'track');

import { moduleRoute } from '../../../src/app/platform/routes/module-route.ts';
import { hrefOf, parseRoute } from '../../../src/app/platform/routes/route.ts';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';
import handbook from '../../../src/i18n/locales/en/handbook.json' with { type: 'json' };

const levelIds = levelsInTeachingOrder.map(({ id }) => id);

const won = (ids: readonly string[], medal: 'gold' | 'silver' = 'gold'): Progress => ({
  version: 1,
  levels: Object.fromEntries(ids.map((id) => [id, { medal, bestLostUserMs: 0, runs: 1, wins: 1 }])),
});

describe('the modules', () => {
  it('contain every level exactly once', () => {
    expect(moduleIndex.flatMap(({ labs }) => labs).toSorted()).toEqual(levelIndex.map(({ id }) => id));
  });

  it('list every level after its prerequisites', () => {
    for (const [index, { id, course }] of levelsInTeachingOrder.entries())
      expect(levelIds.slice(0, index), id).toEqual(expect.arrayContaining([...(course?.buildsOn ?? [])]));
  });

  it('have no lab that builds on optional practice, and none of it in the core course', () => {
    const needed = levelsInTeachingOrder.flatMap(({ course }) => course?.buildsOn ?? []);
    expect([...needed, ...coreSteps.map(({ id }) => id)].filter(isExtraLab)).toEqual([]);
  });

  it.each(moduleIndex)('$id has an introduction of at most five minutes', ({ introductionMinutes }) => {
    expect(introductionMinutes).toBeLessThanOrEqual(5);
  });

  it('do not reveal the correct option by its position or its length', () => {
    const questions = readLearningModules()
      .flatMap(({ introduction, check }) => [...introduction, ...check])
      .flatMap(({ question }) => question ?? []);
    const shareOf = (
      pick: (options: ModuleQuestion['options']) => { right?: true | undefined } | undefined,
    ) => questions.filter(({ options }) => pick(options)?.right).length / questions.length;
    for (const place of [0, 1, 2]) {
      expect(shareOf((options) => options[place])).toBeLessThan(0.42);
      expect(
        shareOf((options) => options.toSorted((a, b) => a.text.en.length - b.text.en.length)[place]),
      ).toBeLessThan(0.5);
    }
  });

  it.each(readLearningModules())('$id refers only to things that exist', (module) => {
    const screenIds = module.introduction.map(({ id }) => id);
    expect(new Set([...screenIds, ...module.check.map(({ id }) => id)]).size).toBe(
      screenIds.length + module.check.length,
    );
    for (const { taughtBy } of module.check) expect(screenIds).toContain(taughtBy);
    expect(module.labs).toEqual(
      expect.arrayContaining([module.optionalLabs ?? [], module.extraLabs ?? []].flat()),
    );
    for (const page of module.handbook) expect(handbook.page).toHaveProperty(page);
    for (const figure of module.introduction.flatMap(({ figure }) => figure ?? [])) {
      if ('diagram' in figure) expect(handbook.drawing).toHaveProperty(figure.diagram);
      else expect(levelIds).toContain(figure.rack);
    }
  });
});

describe('a lab number', () => {
  it('follows from the position on the path', () => {
    const ids = ['00-first-five-minutes', '39-one-licence', '65-tripped-breaker', 'own.39-one-licence'];
    expect(ids.map(formatLabNumber)).toEqual(['1.1', '10.2', '11.9', null]);
  });

  it('has no gaps along a track', () => {
    for (const { module, steps } of tracks.flatMap(({ parts }) => parts)) {
      const numbers = steps.flatMap(({ id }) => formatLabNumber(id) ?? []);
      expect(numbers).toEqual(numbers.map((_, index) => `${module?.number}.${index + 1}`));
    }
  });
});

describe('the next step', () => {
  it('visits every step of the main course in order, and then ends', () => {
    let progress = emptyProgress;
    const visited: string[] = [];
    for (let step = findNextStep(progress); step !== null; step = findNextStep(progress, step.id)) {
      visited.push(step.id);
      progress = step.kind === 'lab' ? mergeProgress(progress, won([step.id])) : completeStep(progress, step);
    }
    const course = pathSteps.flatMap(({ id, module }) => (module.standalone || isExtraLab(id) ? [] : id));
    expect(visited).toEqual([levelIds[0], 'why-clusters/introduction', ...course.slice(2)]);
  });

  it('continues from where the trainee skipped to, and returns to skipped steps last', () => {
    const progress = { ...emptyProgress, position: 'quorum/introduction' };
    expect(findNextStep(progress)?.id).toBe('quorum/introduction');
    expect(findNextStep(progress, 'quorum/introduction')?.id).toBe('05-a-log-that-lies');
    expect(findNextStep(progress, 'design-challenges/check')?.id).toBe('why-clusters/introduction');
    expect(
      ['01-first-cluster', '05-a-log-that-lies', 'own.01-a'].map((id) => hasMovedPast(progress, id)),
    ).toEqual([true, false, false]);
  });

  it.each([
    [['00-first-five-minutes'], 'hardware/introduction'],
    [['00-first-five-minutes', '01-first-cluster'], 'redundancy/introduction'],
    [['01-first-cluster', '02-two-of-everything'], '03-one-road-too-few'],
    [levelIds, 'why-clusters/introduction'],
  ])('follows from levels that were completed before the path existed (%#)', (ids, next) => {
    const progress = parseProgress(won(ids));
    expect(findNextStep(progress)?.id).toBe(next);
    expect(pathSteps.filter((step) => isStepCompleted(progress, step)).map(({ id }) => id)).toEqual(ids);
  });

  it('gives way to a level without a gold medal once all levels are completed', () => {
    const progress = mergeProgress(won(levelIds, 'silver'), won(levelIds.slice(0, 2)));
    expect(recommendNextLevel(levelsInTeachingOrder, progress)).toBe(levelIds[2]);
    expect(recommendNextLevel(levelsInTeachingOrder, won(levelIds))).toBeUndefined();
  });
});

describe('the core course', () => {
  const [first = expect.fail(), second = expect.fail(), third = expect.fail()] = coreSteps;
  const ids = coreSteps.map(({ id }) => id);
  const begun = moveToStep(emptyProgress, first);

  it('takes about four hours, and lists every lab after its prerequisites', () => {
    expect(Math.abs(coreParts.reduce((sum, { minutes }) => sum + minutes, 0) - 240)).toBeLessThan(15);
    for (const { id, course } of levelIndex.filter((level) => ids.includes(level.id)))
      expect(ids.slice(0, ids.indexOf(id)), id).toEqual(
        expect.arrayContaining([...(course?.buildsOn ?? [])]),
      );
  });

  it('leads a newcomer from the first failover to a design’s first quarter, and then to the tracks', () => {
    let progress = emptyProgress;
    const visited: string[] = [];
    for (let step = findNextCoreStep(progress); step; step = findNextCoreStep(progress, step.id)) {
      expect(followsCore(progress, step.id)).toBe(true);
      visited.push(step.id);
      progress = moveToStep(progress, step);
      progress = step.kind === 'lab' ? mergeProgress(progress, won([step.id])) : completeStep(progress, step);
    }
    expect(visited).toEqual(ids);
    expect(visited.slice(0, 2)).toEqual([levelIds[0], 'why-clusters/introduction']);
    expect(hrefOf(getStepRoute(coreSteps.at(-1) ?? first))).toBe('#/year/55-design-small-office');
    expect(findNextStep(progress)?.id).toBe('why-clusters/check');
  });

  it('returns to a skipped step last', () => {
    const progress = moveToStep(begun, second);
    expect(findNextCoreStep(progress)).toBe(second);
    expect(findNextCoreStep(progress, second.id)).toBe(third);
    expect(findNextCoreStep(progress, ids.at(-1))).toBe(first);
    expect([first, third].map(({ id }) => hasSkippedLab(progress, id))).toEqual([true, false]);
  });

  it('applies only to its own steps, and only until the trainee moves to a track', () => {
    const [introduction = expect.fail(), , check = expect.fail()] = pathSteps;
    expect(followsCore(begun, '39-one-licence')).toBe(false);
    expect(followsCore(moveToStep(begun, preferCoreStep(begun, introduction)))).toBe(true);
    expect(followsCore(moveToStep(begun, preferCoreStep(begun, check)))).toBe(false);
  });

  it('continues the short course of an earlier release, and leaves other trainees where they were', () => {
    const short = parseProgress({ ...won(ids.slice(0, 1)), position: ids[1], shortCoursePosition: ids[2] });
    expect([followsCore(short), findNextCoreStep(short)]).toEqual([true, third]);
    expect(followsCore({ ...emptyProgress, position: 'quorum/check' })).toBe(false);
    expect(followsCore(won(['01-first-cluster']))).toBe(false);
  });

  it('keeps the shift of 1.0.0 completed, and the position of a trainee who was about to play it', () => {
    const [former, current] = ['36-fifteen-minutes', '75-one-technician'];
    const atShift = { ...won(ids.slice(0, 2)), position: 'quorum/check', shortCoursePosition: former };
    expect([followsCore(atShift), findNextCoreStep(atShift)?.id]).toEqual([true, current]);
    expect(findNextCoreStep(mergeProgress(atShift, won([former])))?.kind).toBe('firstQuarter');
    expect(followsCore(won([former]))).toBe(true);
  });

  it('survives storage, keeps the position on the path, and ignores an unknown step', () => {
    const progress = moveToStep({ ...emptyProgress, position: 'quorum/check' }, second);
    expect(parseProgress(progress)).toEqual({ ...progress, position: 'quorum/check' });
    const outdated = { ...progress, shortCoursePosition: '99-gone' };
    expect([followsCore(outdated), findNextCoreStep(outdated)]).toEqual([false, first]);
  });
});

it('the tracks divide the modules in order, and count the labs that the core has completed', () => {
  expect(tracks.flatMap(({ parts }) => parts.map(({ module }) => module))).toEqual(moduleIndex);
  const progress = won(['66-overnight-work', '55-design-small-office']);
  expect(tracks.map((track) => getRouteProgress(progress, track.parts).done)).toEqual([0, 1, 1, 0]);
});

describe('progress on the path', () => {
  it('keeps the course complete without a standalone module', () => {
    const ids = pathSteps.flatMap(({ id, module }) => (module.standalone ? [] : id));
    const finished = { ...won(levelIds.filter((id) => ids.includes(id))), steps: ids };
    expect(findNextStep(finished)).toBeNull();
    expect(findNextStep({ ...finished, position: 'design-challenges/check' })).toBeNull();
  });

  it('leads through a standalone module without skipping the main course', () => {
    const progress = { ...won(['68-validate-and-create']), position: '68-validate-and-create' };
    expect(findNextStep(progress)?.id).toBe('69-two-nodes-and-a-witness');
    expect(findNextStep(progress, 'current-clusters/check')).toBe(pathSteps[0]);
    expect(hasMovedPast(progress, '00-first-five-minutes')).toBe(false);
  });

  it('keeps a module complete without its optional lab', () => {
    const module = findModuleOfLevel('61-replace-a-drive') ?? expect.fail();
    const begun = won(['51-cable-the-cluster']);
    const finished = { ...begun, steps: ['hardware/introduction', 'hardware/check'] };
    expect(listCountedSteps(begun, module)).toHaveLength(4);
    expect(listCountedSteps(finished, module).map((step) => isStepCompleted(finished, step))).toEqual([
      true,
      true,
      true,
    ]);
    expect(listCountedSteps(mergeProgress(finished, won(['61-replace-a-drive'])), module)).toHaveLength(4);
  });

  it('leads past optional practice, except in a package that lists it', () => {
    const [before, extra, after] = ['14-the-wizard-does-it', '23-the-smallest-disk', '25-the-one-that-stays'];
    const progress = { ...won([before]), position: before };
    expect([findNextStep(progress)?.id, findNextStep(progress, extra)?.id]).toEqual([after, after]);
    expect(findNextStep(progress, before, selectSteps([before, extra, after]))?.id).toBe(extra);
    const counted = listCountedSteps(won([extra]), findModuleOfLevel(extra) ?? expect.fail());
    expect(counted.map(({ id }) => id)).not.toContain(extra);
  });

  it('is merged on import without losing a step', () => {
    const mine = { ...emptyProgress, steps: ['a/check'], position: 'a/check' };
    const theirs = { ...emptyProgress, steps: ['b/check', 'a/check'], position: 'b/check' };
    expect(mergeProgress(mine, theirs)).toEqual({ ...theirs, steps: ['a/check', 'b/check'] });
    expect(mergeProgress(mine, emptyProgress)).toEqual(mine);
  });

  it('ignores invalid values and an unknown position', () => {
    expect(parseProgress({ levels: {}, steps: [1, null], position: {} })).toEqual(emptyProgress);
    expect(findNextStep({ ...emptyProgress, position: 'gone/check' })?.id).toBe(levelIds[0]);
  });
});

describe('a module link', () => {
  it('keeps its page and options', () => {
    const route = moduleRoute('quorum', 'check', {
      page: 2,
      back: '#/trainer/a/course?x',
      isPresented: true,
    });
    expect(parseRoute(hrefOf(route), [])).toEqual(route);
    expect(parseRoute('#/learn/quorum?back=https://example.com', [])).toEqual(
      moduleRoute('quorum', 'introduction'),
    );
  });

  it.each(['#/learn', '#/learn/quorum/exam', '#/learn/quorum/check/0'])('%s is unknown', (hash) => {
    expect(parseRoute(hash, [])).toEqual({ screen: 'course', unknown: hash });
  });
});

describe('the placement test', () => {
  const correct = stock.items.slice(0, 8).map((item) => ({ item, outcome: 'correct' as const }));
  const missed = (lab: string) =>
    stock.items
      .filter((item) => findLabForQuestion(item) === lab)
      .map((item) => ({ item, outcome: 'skipped' as const }));

  it('starts a trainee with few correct answers at the beginning', () => {
    expect(suggestStartingModule(correct.slice(0, 2))).toEqual({ module: moduleIndex[0], reason: 'basics' });
  });

  it('suggests the earliest module with a missed topic', () => {
    const answers = [...correct, ...missed('20-glass-doors'), ...missed('13-majority-over-two-sites')];
    expect(suggestStartingModule(answers)).toMatchObject({ module: { id: 'quorum' }, reason: 'firstGap' });
  });

  const suggestFor = (item: (typeof stock.items)[number]) =>
    suggestStartingModule([...correct, { item, outcome: 'incorrect' }]).module ?? expect.fail();

  it('suggests the hardware module for a missed iSCSI question, although its lab comes later', () => {
    const item = stock.items.find(({ id }) => id === '223-iscsi-disks-gone-after-restart') ?? expect.fail();
    expect(suggestFor(item).id).toBe('hardware');
  });

  it('never skips a module that practices a missed question', () => {
    const skipping = stock.items.filter((item) =>
      moduleIndex.slice(0, moduleIndex.indexOf(suggestFor(item))).some((one) => isTaughtInModule(item, one)),
    );
    expect(skipping.map(({ id }) => id)).toEqual([]);
  });

  it('never skips the troubleshooting modules', () => {
    const expected = { module: findModuleOfLevel('26-another-colleague'), reason: 'noGap' };
    expect(suggestStartingModule(correct)).toEqual(expected);
    expect(suggestStartingModule([...correct, ...missed('49-on-call-shift')])).toEqual(expected);
  });
});

it('a SCORM package keeps its own order, whichever route the trainee has followed', () => {
  const progress = moveToStep(emptyProgress, coreSteps[2] ?? expect.fail());
  const outline = selectSteps(['20-glass-doors', '19-four-ways-in']);
  expect(findRoutePosition(progress).next?.id).toBe('51-cable-the-cluster');
  expect(findRoutePosition(progress, undefined, outline).next?.id).toBe('20-glass-doors');
});
