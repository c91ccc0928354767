import { expect, it } from 'vitest';
import { analyzeQuestions, type ExamEvidence, type ExamQuestion } from '#exam';

const question = (kind: ExamQuestion['kind'], right: string): ExamQuestion => ({
  id: kind,
  kind,
  objective: '',
  options: ['x', 'y', 'z'].map((id) => ({ id, isRight: right.includes(id) })),
  text: {},
});

const items = [
  question('single', 'x'),
  question('multiple', 'xz'),
  question('hotArea', 'y'),
  question('sequence', ''),
  question('match', ''),
];

/** Each answer is written with one character for each option, and `-` for a missing partner. */
function paper(answers: Readonly<Record<string, string>>, lab: number, withdrawn: readonly string[] = []) {
  const tasks = Object.entries(answers).map(([id, answer]) => ({
    kind: 'item',
    id,
    answer: [...answer].map((one) => one.replace('-', '')),
  }));
  return {
    version: 2,
    held: { withdrawn },
    sitting: { tasks: [...tasks, { kind: 'room', id: 'lab' }] },
    result: { rooms: { lab } },
  } as unknown as ExamEvidence;
}

it('counts the choices for every question kind and lists the hardest question first', () => {
  const papers = [
    paper({ single: 'x', multiple: 'zx', hotArea: 'z', sequence: 'xyz', match: 'xyz' }, 100),
    paper({ single: 'x', multiple: 'xy', hotArea: '', sequence: 'yx', match: 'z-x' }, 70),
    paper({ single: 'y', multiple: 'x', match: 'xyz' }, 0, ['lab', 'multiple']),
  ];
  const { questions, labs } = analyzeQuestions(
    papers,
    [...items, { ...question('single', 'x'), id: 'unused' }],
    () => ({}),
  );
  expect(
    questions.map(
      ({ item, correct, asked, unanswered, counts }) =>
        `${item.id} ${correct}/${asked} ${unanswered} ${counts.join(' ')}`,
    ),
  ).toEqual([
    'hotArea 0/2 1 0 0 1',
    'multiple 1/3 0 3 1 1',
    'sequence 1/2 0 1,1,0 1,1,0 0,0,1',
    'single 2/3 0 2 1 0',
    'match 2/3 0 2,0,1 0,2,0 1,0,2',
  ]);
  expect(questions.filter(({ isWithdrawn }) => isWithdrawn).map(({ item }) => item.id)).toEqual(['multiple']);
  expect(labs).toEqual([{ id: 'lab', titles: {}, graded: 2, meanGrade: 85 }]);
});
