import {
  type Answer,
  type Exam,
  type ExamEvidence,
  type ExamQuestion,
  getCorrectAnswer,
  getLevelWorth,
  isCorrectAnswer,
  isPerformanceTask,
} from '#exam';
import type { ScormVersion } from './scorm-api.ts';

/** The elements of one entry in `cmi.interactions`, in the order in which they must be set. */
export type ScormInteraction = Readonly<Record<string, string>>;

type QuestionText = ExamQuestion['text'][string];

/** The longest description that every SCORM 2004 LMS must store. */
const MAX_DESCRIPTION_LENGTH = 250;
/** SCORM 1.2 allows 255 characters in an ID or a response. A resend placeholder needs one of them. */
const MAX_SCORM_12_LENGTH = 254;
const ELLIPSIS = '...';

const ASCII_SPELLINGS: Readonly<Record<string, string>> = {
  ä: 'ae',
  ö: 'oe',
  ü: 'ue',
  Ä: 'Ae',
  Ö: 'Oe',
  Ü: 'Ue',
  ß: 'ss',
  '–': '-',
  '→': '>',
};

/** Converts text to ASCII, which is the character set of SCORM 1.2. */
const toAscii = (text: string): string =>
  text.normalize('NFC').replace(/[^ -~]/g, (character) => {
    return ASCII_SPELLINGS[character] ?? character.normalize('NFKD').replace(/[^ -~]/g, '');
  });

/** Shortens text in the middle, because a question ends with what it asks. */
function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const half = Math.floor((maxLength - ELLIPSIS.length) / 2);
  return text.slice(0, half) + ELLIPSIS + text.slice(-half);
}

/**
 * Questions are reported as fill-in interactions. The choice types allow only option IDs, and in SCORM 1.2
 * only single letters, which mean nothing to an instructor.
 */
interface InteractionFormat {
  readonly type: string;
  readonly response: string;
  readonly incorrect: string;
  readonly maxResponseLength: number;
  encode(text: string): string;
  /** The elements that identify the task. The ID always starts with the task's ID. */
  identify(id: string, description: string | undefined): ScormInteraction;
  time(finishedAt: Date): ScormInteraction;
}

const FORMATS: Readonly<Record<ScormVersion, InteractionFormat>> = {
  '1.2': {
    type: 'fill-in',
    response: 'student_response',
    incorrect: 'wrong',
    maxResponseLength: MAX_SCORM_12_LENGTH,
    encode: toAscii,
    // SCORM 1.2 has no description, and an ID cannot contain spaces.
    identify(id, description) {
      const words = toAscii(description ?? '').match(/[A-Za-z0-9]+/g);
      if (words === null) return { id };
      const text = shorten(words.join('-'), MAX_SCORM_12_LENGTH - id.length - 2);
      return { id: `${id}--${text.replace(ELLIPSIS, '___')}` };
    },
    time: (finishedAt) => ({ time: finishedAt.toTimeString().slice(0, 8) }),
  },
  '2004': {
    type: 'long-fill-in',
    response: 'learner_response',
    incorrect: 'incorrect',
    maxResponseLength: 4000,
    // Some LMS runtimes take a comma for a list separator and reject the response.
    encode: (text) => text.replaceAll(',', ';'),
    identify: (id, description) => ({
      id,
      ...(description !== undefined && { description: shorten(description, MAX_DESCRIPTION_LENGTH) }),
    }),
    time: (finishedAt) => ({ timestamp: `${finishedAt.toISOString().slice(0, 21)}Z` }),
  },
};

const toOneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Returns the texts of the selected options, of the steps in their order, or of the matched pairs. */
function listAnswerParts({ kind, options }: ExamQuestion, text: QuestionText | undefined, answer: Answer) {
  const textOf = (id: string) => text?.options[id] ?? id;
  if (kind === 'sequence') return answer.map((id, index) => `${index + 1}. ${textOf(id)}`);
  return options.flatMap(({ id }, index) => {
    if (kind !== 'match') return answer.includes(id) ? [textOf(id)] : [];
    const partner = answer[index];
    return partner ? [`${textOf(id)} = ${text?.partners?.[partner] ?? partner}`] : [];
  });
}

/** Joins the parts of an answer. If they are too long together, each gets an equal share of the space. */
function formatResponse({ encode, maxResponseLength }: InteractionFormat, parts: readonly string[]): string {
  const separator = ' | ';
  const lines = parts.map((part) => encode(toOneLine(part)));
  const whole = lines.join(separator);
  if (whole.length <= maxResponseLength) return whole;
  const share = Math.floor(maxResponseLength / lines.length) - separator.length;
  return lines.map((line) => shorten(line, share)).join(separator);
}

/**
 * Describes each task of a graded attempt. A lab or performance task is a numeric interaction whose response
 * is its grade.
 */
export function listExamInteractions(
  version: ScormVersion,
  { sitting, result, finishedAt }: Pick<ExamEvidence, 'sitting' | 'result' | 'finishedAt'>,
  exam: Pick<Exam, 'roomWorth' | 'performanceTaskWorth'>,
  questions: readonly ExamQuestion[],
  language = 'en',
): readonly ScormInteraction[] {
  const format = FORMATS[version];
  const time = format.time(new Date(finishedAt));
  return sitting.tasks.flatMap((task): readonly ScormInteraction[] => {
    if (task.kind === 'room') {
      const grade = result.rooms[task.id] ?? 0;
      return [
        {
          ...format.identify(task.id, isPerformanceTask(task.id) ? 'Performance task' : undefined),
          type: 'numeric',
          weighting: String(getLevelWorth(exam, task.id)),
          [format.response]: String(grade),
          result: (grade / 100).toFixed(2),
          ...time,
        },
      ];
    }
    const question = questions.find(({ id }) => id === task.id);
    if (question === undefined) return [];
    const text = question.text[language] ?? question.text['en'];
    const describe = (answer: Answer) => formatResponse(format, listAnswerParts(question, text, answer));
    const response = describe(task.answer);
    return [
      {
        ...format.identify(task.id, text && toOneLine(text.question)),
        type: format.type,
        'correct_responses.0.pattern': describe(getCorrectAnswer(question)),
        weighting: '1',
        ...(response !== '' && { [format.response]: response }),
        result: isCorrectAnswer(question, task.answer) ? 'correct' : format.incorrect,
        ...time,
      },
    ];
  });
}
