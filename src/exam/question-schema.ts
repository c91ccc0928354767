import { z } from 'zod';

const name = z.string().min(1);
const id = z.string().regex(/^[a-z0-9-]+$/);

/** Steps in test scenario syntax. The scenario parser validates them. */
const steps = z.array(z.record(z.string(), z.unknown())).min(1);

/**
 * The question type: single choice, multiple choice, ordering (the file order is correct), matching, or
 * selecting a control in a console.
 */
const kindSchema = z.enum(['single', 'multiple', 'sequence', 'match', 'hotArea']);

/** Identifies a control or row by its label, which is either a cluster object's name or a translation key. */
const control = name;

/** A console on a server screen, and the actions that bring the relevant controls into view. */
const screenSchema = z.strictObject({
  node: name.describe('The server whose screen is shown.'),
  console: name.describe('The ID of the console.'),
  open: z
    .array(
      z.union([
        z.strictObject({ press: control.describe('Selects a button, tab or menu command.') }),
        /** `select` clicks a row in a tree or list. `open` double-clicks it. */
        z.strictObject({ select: control.describe('Selects a row in a tree or list.') }),
        z.strictObject({ open: control.describe('Double-clicks a row.') }),
      ]),
    )
    .default([])
    .describe('The actions that bring the relevant controls into view.'),
});

/** Evidence that the question displays. It is rendered from the simulation state after the question's steps. */
const exhibitSchema = z.discriminatedUnion('kind', [
  z
    .strictObject({ kind: z.literal('command'), node: name, run: z.array(name).min(1).max(4) })
    .describe('A transcript of the command lines in `run`.'),
  z
    .strictObject({
      kind: z.literal('events'),
      node: name,
      log: z.enum(['System', 'Application']).default('System'),
      ids: z.array(z.int()).min(1).optional(),
      last: z.int().min(1).max(8).default(4),
      date: z
        .literal('weekday')
        .optional()
        .describe(
          'Shows the day of the week instead of the date, for a question that is set in no particular year.',
        ),
    })
    .describe('The latest `last` entries of an event log, optionally limited to some event IDs.'),
  z
    .strictObject({
      kind: z.literal('clusterLog'),
      node: name,
      containing: z.array(name).min(1).optional(),
      last: z.int().min(1).max(15).default(8),
    })
    .describe(
      'The latest `last` lines of the cluster log, optionally limited to those whose English text contains one of the phrases.',
    ),
  screenSchema.extend({ kind: z.literal('console') }).describe('A console, opened as for a hot area.'),
  z.strictObject({ kind: z.literal('clusterView') }).describe('The cluster view.'),
]);

const optionSchema = z.strictObject({
  id: id.describe('The ID under which `text` has the option and its explanation.'),
  right: z
    .literal(true)
    .optional()
    .describe('Marks a correct option. Sequence and matching questions do not use it.'),
  holds: steps
    .optional()
    .describe(
      "The expectations that pass only if this prediction is correct. In a matching question, they describe the result of this option's `do` steps.",
    ),
  do: steps.optional().describe("This option's actions. Only correct options or orders reach `goal`."),
  at: control
    .optional()
    .describe(
      'The control that represents this option in a hot area: an object name such as `Disk Q:`, or a translation key such as `consoles-cluadmin:menu.takeOffline`.',
    ),
});

const textSchema = z.strictObject({
  question: name.describe('The question.'),
  exhibit: name
    .optional()
    .describe(
      "The exhibit's caption. For a console or the cluster view, this is the complete text alternative.",
    ),
  options: z.record(id, name).describe('The text of each option, keyed by option ID.'),
  why: z.record(id, name).describe('The explanation of each option, keyed by option ID.'),
  partners: z
    .record(id, name)
    .optional()
    .describe('The text that pairs with each option in a matching question, keyed by option ID.'),
});

const given = z.record(z.string(), z.unknown());

/** Details of the initial state that validation varies unless the question states them. */
const detailSchema = z.enum(['quorumOwner', 'nodeOrder', 'timeOfDay']);

/** A question whose answer key is validated in the simulator, unless it has no `given`. */
const questionSchema = z.strictObject({
  id: id.describe('An ID that is unique among all built-in, retired and custom questions.'),
  kind: kindSchema.default('single').describe('The question type.'),
  objective: name.describe('The ID of an exam objective.'),
  point: id
    .optional()
    .describe("A topic ID shared by questions that test the same thing or reveal each other's answers."),
  cites: z
    .array(name)
    .min(1)
    .describe('The IDs of the supporting facts, starting with the one that decides the key.'),
  handbook: name.optional().describe('The ID of the handbook page that explains the answer, as in its URL.'),
  given: given
    .optional()
    .describe(
      'The initial state, as in a test scenario. Omit it only if the simulator cannot show the answer.',
    ),
  steps: steps.optional().describe('The scenario steps to run before each option is tested.'),
  goal: steps.optional().describe("The scenario steps and expectations that test an option's actions."),
  stated: z
    .array(detailSchema)
    .optional()
    .describe('The details that the text states, and that validation therefore does not vary.'),
  vary: z
    .array(given)
    .min(1)
    .max(4)
    .optional()
    .describe("Other initial states that also fit the question's text. Each entry replaces keys of `given`."),
  combined: z
    .literal(true)
    .optional()
    .describe('Whether the correct options of a `multiple` question are parts of one solution.'),
  screen: screenSchema.optional().describe('The console to display. A hot area requires it.'),
  exhibit: exhibitSchema
    .optional()
    .describe("The evidence to display. It is rendered from the state after the question's `steps`."),
  options: z
    .array(optionSchema)
    .min(2)
    .max(6)
    .describe('The answer options. In a sequence question, list them in the correct order.'),
  text: z.record(z.string(), textSchema).describe('The text, keyed by language code. English is required.'),
});

/** A case study's background text, as headings with a few lines each. */
const storySchema = z.strictObject({
  title: name.describe('The title of the case study.'),
  parts: z
    .array(
      z.strictObject({
        heading: name.describe('The heading of the section.'),
        lines: z.array(name).min(1).describe('The statements in the section.'),
      }),
    )
    .min(1)
    .describe('The sections of the background text.'),
});

/** A case study: a company, its cluster and a group of questions that share this setup. */
const caseSchema = z.strictObject({
  id: id.describe('The ID of the case study.'),
  objective: name.describe('The exam objective of all its questions.'),
  given: given.describe('The initial state that all its questions share.'),
  text: z.record(z.string(), storySchema).describe('The background text, keyed by language code.'),
  items: z
    .array(questionSchema.omit({ objective: true, given: true }))
    .min(3)
    .max(5)
    .describe('The questions, without `objective` and `given`.'),
});

export const questionFileSchema = z
  .strictObject({
    items: z.array(questionSchema).default([]).describe('The standalone questions.'),
    cases: z
      .array(caseSchema)
      .default([])
      .describe('The case studies, each a group of questions about one scenario.'),
  })
  .refine(
    ({ items, cases }) => items.length + cases.length > 0,
    'must contain at least one question or case study',
  );

/** A current certification exam, of which the content covers only a part. */
const supplementSchema = z.strictObject({
  exam: name.describe('The `exam` value of its topics under `objectives`.'),
  title: name.describe('The name of the certification.'),
  version: name.describe('The code of the exam version that the numbers refer to.'),
  outline: z
    .array(
      z.strictObject({
        number: name.describe("The vendor's number for the objective."),
        topics: z.array(name).default([]).describe('The IDs of the topics that cover part of it.'),
        text: z.record(z.string(), name).describe('The objective, keyed by language code.'),
        missing: z
          .record(z.string(), name)
          .optional()
          .describe('Examples of what the topics leave out, keyed by language code.'),
      }),
    )
    .describe("All of the vendor's objectives, including those that are not covered."),
});

export const syllabusSchema = z.strictObject({
  objectives: z
    .array(
      z.strictObject({
        id: name.describe('The ID by which questions and exams refer to the objective.'),
        exam: name.describe('The exam that the objective belongs to.'),
        source: name.describe('The document that defines the objective.'),
        text: z.record(z.string(), name).describe('The objective, keyed by language code.'),
      }),
    )
    .describe('The exam objectives.'),
  outside: z
    .array(
      z.strictObject({
        exam: name.describe('The exam that tested the topic.'),
        text: z.record(z.string(), name).describe('The topic, keyed by language code.'),
      }),
    )
    .default([])
    .describe('The topics of the real exams that the readiness pages report as not covered.'),
  supplements: z
    .array(supplementSchema)
    .default([])
    .describe('The current exams for which the built-in content is a lab supplement.'),
});

export type QuestionKind = z.output<typeof kindSchema>;
export type CaseStudyText = z.output<typeof storySchema>;
/** A question as authored, with its case study if it belongs to one. */
export type QuestionDefinition = z.output<typeof questionSchema> & {
  readonly study?: Pick<z.output<typeof caseSchema>, 'id' | 'text'>;
};
export type SimulatedQuestion = QuestionDefinition & { readonly given: z.output<typeof given> };
export type ExhibitDefinition = z.output<typeof exhibitSchema>;
export type SetupDetail = z.output<typeof detailSchema>;
export type QuestionOption = z.output<typeof optionSchema>;
/** The initial state and steps from which the browser simulates a picture. */
export type PictureSetup = Pick<SimulatedQuestion, 'given' | 'steps'>;
/** The console screen of a hot area question or exhibit, and the simulation state in which to render it. */
export type HotAreaScreenSpec = z.output<typeof screenSchema> & PictureSetup;
/** An exhibit as delivered to the browser. The content of a text exhibit is in `QuestionText`. */
export type QuestionExhibit =
  | { readonly kind: 'command' | 'events' | 'clusterLog' }
  | ({ readonly kind: 'console' } & HotAreaScreenSpec)
  | ({ readonly kind: 'clusterView' } & PictureSetup);
export type QuestionText = z.output<typeof textSchema> & {
  readonly story?: CaseStudyText;
  /** The content of a text exhibit, which is rendered before the question is delivered. */
  readonly exhibitLines?: readonly string[];
};
export type Syllabus = z.output<typeof syllabusSchema>;
export type ExamSupplement = z.output<typeof supplementSchema>;
export type ExamObjective = Syllabus['objectives'][number];

/** A question as delivered to the browser, without the steps that validate its answer key. */
export interface ExamQuestion {
  readonly id: string;
  readonly kind: QuestionKind;
  readonly objective: string;
  readonly point?: string;
  /** Present if the question belongs to the pretest and posttest. */
  readonly form?: 'A' | 'B';
  /** The ID of the case study that contains the question. */
  readonly study?: string;
  readonly screen?: HotAreaScreenSpec;
  /** Where to read more: a handbook page, and the facts that the answer key rests on. */
  readonly reference?: {
    readonly handbook?: string;
    readonly facts: readonly string[];
    /** Set if the simulator cannot show the answer, so that the key rests on the facts alone. */
    readonly isSourceOnly?: true;
  };
  readonly exhibit?: QuestionExhibit;
  readonly options: readonly { readonly id: string; readonly isRight: boolean; readonly at?: string }[];
  readonly text: Readonly<Record<string, QuestionText>>;
}
