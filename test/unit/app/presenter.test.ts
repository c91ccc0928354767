import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  type CourseActivity,
  type Gradebook,
  getDeskProgress,
  pollSchema,
  type ReviewedRun,
} from '#classroom';
import type { ExamQuestion, QuestionStatistics } from '#exam';
import { initI18n, loadTranslations } from '#i18n';
import { err, ok } from '#kernel';
import { createSession, type Session } from '#session';
import type { InstructorApi } from '../../../src/app/classroom/instructor/data/instructor-api.ts';
import {
  getRunHighlights,
  haveSameCauses,
} from '../../../src/app/classroom/instructor/debrief/run-highlights.ts';
import { listCommonFindings } from '../../../src/app/classroom/instructor/findings/common-findings.ts';
import {
  listDebriefContents,
  selectContrastingRuns,
  tallyDiagnoses,
} from '../../../src/app/classroom/instructor/presenter/debrief-content.ts';
import { holdPoll } from '../../../src/app/classroom/instructor/presenter/hold-poll.ts';
import {
  findAdjacentSlide,
  followLesson,
  getPresentedStage,
  listAnsweredVotes,
  listClosedVotes,
  type PresentedStage,
} from '../../../src/app/classroom/instructor/presenter/position.ts';
import {
  listQuizContents,
  tallyOptions,
} from '../../../src/app/classroom/instructor/presenter/quiz-review.ts';
import { findSlide, getPoll, listSlides } from '../../../src/app/classroom/instructor/presenter/slides.ts';
import { tallyObjectives } from '../../../src/app/classroom/instructor/presenter/tallies.ts';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { play, solutionOf } from '../../support/class/solution.ts';

const lab = (id: string, fields: Partial<CourseActivity> = {}): CourseActivity => ({
  id,
  kind: 'lab',
  pin: '',
  levelId: '',
  titles: {},
  state: 'closed',
  grading: { rule: 'best' },
  settings: {},
  ...fields,
});
const finished = lab('a', { grading: { rule: 'best', openedAt: 1, closedAt: 5 } });
const gradebookOf = (activities: readonly CourseActivity[], since?: number, rows: readonly object[] = []) =>
  ({
    activities,
    rows,
    course: { settings: { course: { current: since ? { since } : null } } },
  }) as Gradebook;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('the position in the lesson', () => {
  it('begins with the join code, and follows each start once', () => {
    const first = followLesson(gradebookOf([lab('a'), lab('b')]), null);
    expect(first).toMatchObject({ activityId: 'a', slideId: 'join' });
    const running = gradebookOf([lab('a', { state: 'current' }), lab('b')], 1);
    expect(followLesson(running, first)).toEqual({ activityId: 'a', slideId: 'progress', followed: 1 });
    const ahead = { activityId: 'b', slideId: 'join', followed: 1 };
    expect(followLesson(running, ahead)).toBe(ahead);
    expect(followLesson(gradebookOf([finished, lab('b')]), ahead)).toBe(ahead);
    expect(followLesson(gradebookOf([finished]), ahead)?.activityId).toBe('a');
    expect(followLesson(gradebookOf([]), ahead)).toBeNull();
  });

  it('waits for an activity to finish, and skips optional labs', () => {
    const activities = [lab('a'), lab('extra', { settings: { optional: true } }), lab('b')];
    const slides = listSlides(undefined, [{ kind: 'ready' }]);
    const nextAt = (stage: PresentedStage) =>
      findAdjacentSlide({ activities, activityId: 'a', stage, slides, slide: findSlide(slides, 'gone') }, 1);
    expect([nextAt('notStarted'), nextAt('current')]).toEqual([null, null]);
    expect(nextAt('finished')).toEqual({ activityId: 'b', slideId: 'join' });
  });

  it('withholds the debrief during an extension, unless the instructor releases it', () => {
    const gradebook = gradebookOf([finished], 0, [
      { cells: [], grades: [{ history: [{ extendedUntil: 20 }] }] },
    ]);
    expect(getPresentedStage(gradebook, finished, undefined, 10)).toBe('extended');
    expect(getPresentedStage(gradebook, finished, 'a', 10)).toBe('finished');
    expect(getPresentedStage(gradebook, finished, undefined, 20)).toBe('finished');
    const reporting = gradebookOf([finished], 0, [{ cells: [{ reportDueAt: 30 }], grades: [] }]);
    expect(getPresentedStage(reporting, finished, undefined, 20)).toBe('extended');
  });
});

describe('polls', () => {
  it('exist for every built-in prediction', () => {
    for (const module of readLearningModules()) {
      const polls = listSlides(module, []).flatMap((slide) => getPoll(slide) ?? []);
      expect(polls.map((poll) => pollSchema.parse(poll).screen)).toEqual(
        module.introduction.flatMap(({ id, question }) => (question ? id : [])),
      );
    }
  });

  it('open on the first pass only, and never when the instructor goes back', () => {
    const slides = listSlides(readLearningModules()[0], [{ kind: 'ready' }]);
    let closedVotes: readonly string[] = [];
    const countPolls = (from: string, direction: 1 | -1): number => {
      const slide = findSlide(slides, from);
      const shown = {
        activities: [lab('a')],
        activityId: 'a',
        stage: 'current',
        slides,
        slide,
        closedVotes,
      } as const;
      const next = findAdjacentSlide(shown, direction);
      closedVotes = listClosedVotes(shown);
      return Number(getPoll(slide) !== null) + (next === null ? 0 : countPolls(next.slideId, direction));
    };
    expect([countPolls('progress', -1), countPolls('join', 1)]).toEqual([0, 0]);
    closedVotes = [];
    expect(countPolls('join', 1)).toBeGreaterThan(0);
    expect([countPolls('progress', -1), countPolls('join', 1)]).toEqual([0, 0]);
  });

  it('stay closed when an activity starts, and in a window that finds their ballots on the server', () => {
    const slides = listSlides(readLearningModules()[0], [{ kind: 'ready' }]);
    const counts = slides
      .flatMap((slide) => getPoll(slide) ?? [])
      .map((poll) => ({ ...poll, choice: 'a', votes: 1 }));
    const closedVotes = listAnsweredVotes({ activityId: 'a', slides }, counts.slice(0, 1));
    const vote = slides.findIndex((slide) => getPoll(slide) !== null);
    expect(closedVotes).toEqual([`a/${slides[vote]?.id}`]);
    const slide = findSlide(slides, slides[vote - 1]?.id ?? '');
    const shown = {
      activities: [lab('a')],
      activityId: 'a',
      stage: 'current',
      slides,
      slide,
      closedVotes,
    } as const;
    expect(findAdjacentSlide(shown, 1)?.slideId).toMatch(/distribution$/);
    const position = { activityId: 'a', slideId: 'join', followed: 0, closedVotes };
    expect(followLesson(gradebookOf([lab('a', { state: 'current' })], 1), position)).toMatchObject({
      followed: 1,
      closedVotes,
    });
  });

  it('are renewed while they are shown, and closed as soon as the server is reachable', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const received: string[] = [];
    let isOnline = true;
    const api = (async ({ method }) =>
      isOnline ? ok(received.push(method)) : err({ code: 'noServer', detail: '' })) as InstructorApi;
    const release = holdPoll(api, 'course', { module: 'm', screen: 's', options: ['a', 'b'] });
    await vi.advanceTimersByTimeAsync(6000);
    isOnline = false;
    release();
    holdPoll(api, 'course', null);
    await vi.advanceTimersByTimeAsync(6000);
    isOnline = true;
    await vi.advanceTimersByTimeAsync(60_000);
    expect(received).toEqual(['POST', 'POST', 'DELETE']);
  });
});

describe('the review of a quiz', () => {
  const ids = ['a', 'b', 'c', 'd'];
  const byId = (prefix: string) => Object.fromEntries(ids.map((id) => [id, `${prefix} ${id}`]));
  const text = { question: 'Which?', options: byId('Option'), why: byId('Because') };
  const answered = (
    id: string,
    fields: Partial<QuestionStatistics>,
    kind: ExamQuestion['kind'] = 'single',
  ) => ({
    item: {
      id,
      kind,
      objective: '',
      options: ids.map((one) => ({ id: one, isRight: one === 'a' })),
      text: {},
    },
    asked: 10,
    correct: 4,
    unanswered: 0,
    isWithdrawn: false,
    counts: [[4], [5], [1], [0]],
    ...fields,
  });
  const review = (...questions: QuestionStatistics[]) =>
    listQuizContents({ papers: 10, questions, labs: [] });

  it('begins with the question that the most trainees missed, and omits a withdrawn one', () => {
    const contents = review(
      answered('rare', { asked: 1, correct: 0 }),
      answered('withdrawn', { correct: 0, isWithdrawn: true }),
      answered('common', {}),
    );
    expect(contents.map(({ statistics, showsAnswer }) => `${statistics.item.id} ${showsAnswer}`)).toEqual([
      'common false',
      'common true',
      'rare false',
      'rare true',
    ]);
  });

  it('shows the distribution first, and then the key with its explanations', () => {
    const [before = [], after = []] = review(answered('q', {})).map((one) => tallyOptions(one, text));
    expect(before.filter(({ isHighlighted, note }) => isHighlighted || note)).toEqual([]);
    expect(before.find(({ id }) => id === 'b')?.count).toBe(5);
    expect(after.map(({ label }) => label)).toEqual(before.map(({ label }) => label));
    expect(after.filter(({ isHighlighted }) => isHighlighted)).toMatchObject([
      { id: 'a', count: 4, note: 'Correct. Because a' },
    ]);
  });

  it('puts a sequence in order only with the answer', () => {
    const counts = ids.map((_, row) => ids.map((__, column) => (row === column ? 7 : 1)));
    const [before = [], after = []] = review(answered('q', { counts }, 'sequence')).map((one) =>
      tallyOptions(one, text),
    );
    expect(before.map(({ id }) => id)).not.toEqual(ids);
    expect(after.map(({ label, count }) => `${label} ${count}`)).toEqual(
      ids.map((id, index) => `${index + 1}. Option ${id} 7`),
    );
  });
});

describe('the slides of a case', () => {
  const level = getBuiltInLevel('28-the-red-light');
  const toRun = (id: string, session: Session) => ({
    ...getRunHighlights(session),
    id,
    name: id,
    row: getDeskProgress(session),
    attempt: 1,
    endMs: 1,
    lostUserMs: 0,
    outages: [],
  });
  const solved = toRun('solved', play(createSession({ level, seed: 1 }), solutionOf(level, 1)));
  const idle = toRun('idle', createSession({ level, seed: 1 }));

  it('count the desks at each objective', () => {
    const tallies = tallyObjectives([solved, idle, idle, { row: null }], { [idle.row.objective ?? '']: '' });
    expect(tallies.map(({ count }) => count)).toEqual([2, 0, 1]);
  });

  it('show only the cause that occurred, followed by the diagnoses, timelines and questions', () => {
    const runs = [idle, solved];
    const contents = listDebriefContents(level, level.texts['en'] ?? expect.fail(), runs, runs, []);
    expect(contents.slice(0, 5)).toMatchObject([
      { kind: 'causes', tallies: [{ id: solved.causeIds[0] }] },
      { kind: 'diagnoses', total: 2 },
      { kind: 'timelines', runs: [{ id: 'solved' }, { id: 'idle' }] },
      { kind: 'discussion', showsAnswer: false },
      { kind: 'discussion', showsAnswer: true },
    ]);
  });

  it('show the three most common findings', () => {
    const listRuns = (cause: string, count: number) =>
      Array.from({ length: count }, (_, index): ReviewedRun => {
        const detail = {
          kind: 'fact',
          fact: { kind: 'cause', cause },
          rank: 'handover',
          status: 'mistake',
          claims: [],
        } as const;
        const findings = [{ ...detail, id: `cause.${cause}`, at: null, action: null }];
        const seat = `${cause}${index}`;
        return { seat, attempt: 1, trainees: [seat], isCompleted: true, endMs: 1, findings };
      });
    const runs = [...listRuns('a', 1), ...listRuns('b', 3), ...listRuns('c', 2), ...listRuns('d', 4)];
    const common = listCommonFindings([{ activity: 'lab', levelId: level.id, runs, unstarted: [] }]);
    const contents = listDebriefContents(level, level.texts['en'] ?? expect.fail(), [], [], common);
    const shown = contents.flatMap((one) => (one.kind === 'finding' ? one.common.example.finding.id : []));
    expect(shown).toEqual(['cause.d', 'cause.b', 'cause.c']);
  });

  it('group equal diagnoses, and mark the correct ones', () => {
    const diagnosed = (component: string, grade: 'correct' | 'partial') => {
      const checks = { isCauseCorrect: true, isComponentCorrect: grade === 'correct' };
      const diagnosis = { component, cause: 'hardwareFailure', grade, ...checks } as const;
      return { id: component, row: { ...solved.row, diagnosis } };
    };
    const right = diagnosed('NODE2', 'correct');
    expect(tallyDiagnoses([diagnosed('NODE1', 'partial'), right, right, idle])).toMatchObject([
      { label: expect.stringMatching(/^NODE2: .+ · Correct$/), count: 2, isHighlighted: true },
      { count: 1, isHighlighted: false },
      { label: 'No diagnosis', count: 1 },
    ]);
  });

  it('contrast the best run with a different approach to the same cause', () => {
    const slower = (id: string, lostUserMs: number) => ({
      ...solved,
      id,
      lostUserMs,
      keyEvents: [...solved.keyEvents, ...solved.keyEvents],
      row: { ...solved.row, lostUserMs },
    });
    const runs = [idle, { ...slower('other', 2e12), causeIds: ['other'] }, slower('slow', 1e12), solved];
    expect(selectContrastingRuns(runs, runs).map(({ id }) => id)).toEqual(['solved', 'slow']);
    expect([haveSameCauses(runs.slice(2)), haveSameCauses(runs.slice(1))]).toEqual([true, false]);
  });
});
