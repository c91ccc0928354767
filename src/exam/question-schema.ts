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
  node: name,
  console: name,
  open: z
    .array(
      z.union([
        z.strictObject({ press: control }),
        /** `select` clicks a row in a tree or list. `open` double-clicks it. */
        z.strictObject({ select: control }),
        z.strictObject({ open: control }),
      ]),
    )
    .default([]),
});

/** Evidence that the question displays. It is rendered from the simulation state after the question's steps. */
const exhibitSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('command'), node: name, run: z.array(name).min(1).max(4) }),
  /** The latest `last` entries of an event log, optionally limited to some event IDs. */
  z.strictObject({
    kind: z.literal('events'),
    node: name,
    log: z.enum(['System', 'Application']).default('System'),
    ids: z.array(z.int()).min(1).optional(),
    last: z.int().min(1).max(8).default(4),
  }),
  /** The latest `last` lines of the cluster log, optionally limited to lines that contain some text. */
  z.strictObject({
    kind: z.literal('clusterLog'),
    node: name,
    containing: z.array(name).min(1).optional(),
    last: z.int().min(1).max(15).default(8),
  }),
  screenSchema.extend({ kind: z.literal('console') }),
  z.strictObject({ kind: z.literal('clusterView') }),
]);

const optionSchema = z.strictObject({
  id,
  right: z.literal(true).optional(),
  /**
   * Assertions that pass after the question's steps only if this option is correct. In a matching question,
   * they describe the result of this option's `do` steps.
   */
  holds: steps.optional(),
  /** This option's actions, run after the question's steps. Only correct options or orders reach `goal`. */
  do: steps.optional(),
  /** The control that represents this option. */
  at: control.optional(),
});

const textSchema = z.strictObject({
  question: name,
  /** The exhibit's caption. For a console or the cluster view, this is the complete text alternative. */
  exhibit: name.optional(),
  /** Each option's text and explanation (`why`), by option ID. */
  options: z.record(id, name),
  why: z.record(id, name),
  /** The text that pairs with each option in a matching question. */
  partners: z.record(id, name).optional(),
});

const given = z.record(z.string(), z.unknown());

/** Details of the initial state that validation varies unless the question states them. */
const detailSchema = z.enum(['quorumOwner', 'nodeOrder', 'timeOfDay']);

/** A question whose answer key is validated in the simulator. */
const questionSchema = z.strictObject({
  id,
  kind: kindSchema.default('single'),
  objective: name,
  /** A topic ID shared by questions that test the same thing or reveal each other's answers. */
  point: id.optional(),
  cites: z.array(name).min(1),
  /** The ID of the handbook page that explains the answer. */
  handbook: name.optional(),
  given,
  steps: steps.optional(),
  goal: steps.optional(),
  stated: z.array(detailSchema).optional(),
  /** Other initial states that also fit the question's text. Each entry replaces keys of `given`. */
  vary: z.array(given).min(1).max(4).optional(),
  /** Whether the correct options of a multiple-choice question are parts of one solution. */
  combined: z.literal(true).optional(),
  screen: screenSchema.optional(),
  exhibit: exhibitSchema.optional(),
  options: z.array(optionSchema).min(2).max(6),
  text: z.record(z.string(), textSchema),
});

/** A case study's background text, as headings with a few lines each. */
const storySchema = z.strictObject({
  title: name,
  parts: z.array(z.strictObject({ heading: name, lines: z.array(name).min(1) })).min(1),
});

/** A case study: a company, its cluster and a group of questions that share this setup. */
const caseSchema = z.strictObject({
  id,
  objective: name,
  given,
  text: z.record(z.string(), storySchema),
  items: z
    .array(questionSchema.omit({ objective: true, given: true }))
    .min(3)
    .max(5),
});

export const questionFileSchema = z
  .strictObject({ items: z.array(questionSchema).default([]), cases: z.array(caseSchema).default([]) })
  .refine(
    ({ items, cases }) => items.length + cases.length > 0,
    'must contain at least one question or case study',
  );

export const syllabusSchema = z.strictObject({
  objectives: z.array(
    z.strictObject({ id: name, exam: name, source: name, text: z.record(z.string(), name) }),
  ),
  /** Topics in the real exam that no question covers. */
  outside: z.array(z.strictObject({ exam: name, text: z.record(z.string(), name) })).default([]),
});

export type QuestionKind = z.output<typeof kindSchema>;
export type CaseStudyText = z.output<typeof storySchema>;
/** A question as authored, with its case study if it belongs to one. */
export type QuestionDefinition = z.output<typeof questionSchema> & {
  readonly study?: Pick<z.output<typeof caseSchema>, 'id' | 'text'>;
};
export type ExhibitDefinition = z.output<typeof exhibitSchema>;
export type SetupDetail = z.output<typeof detailSchema>;
export type QuestionOption = z.output<typeof optionSchema>;
/** The initial state and steps from which the browser simulates a picture. */
export type PictureSetup = Pick<QuestionDefinition, 'given' | 'steps'>;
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
export type ExamObjective = Syllabus['objectives'][number];

/** A question as delivered to the browser, without the steps that validate its answer key. */
export interface ExamQuestion {
  readonly id: string;
  readonly kind: QuestionKind;
  readonly objective: string;
  readonly point?: string;
  /** The ID of the case study that contains the question. */
  readonly study?: string;
  readonly screen?: HotAreaScreenSpec;
  /** Where to read more: a handbook page, and the facts that the answer key rests on. */
  readonly reference?: { readonly handbook?: string; readonly facts: readonly string[] };
  readonly exhibit?: QuestionExhibit;
  readonly options: readonly { readonly id: string; readonly isRight: boolean; readonly at?: string }[];
  readonly text: Readonly<Record<string, QuestionText>>;
}
