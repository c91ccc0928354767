import { z } from 'zod';

const name = z.string().min(1);
const count = (most: number) => z.int().min(0).max(most).default(0);

/** The rules of an exam, as a file of `exams` has them. */
export const examSchema = z.strictObject({
  id: z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'slug'),
  minutes: z.int().min(5).max(300),
  /** Share of everything that is enough: it becomes 700 points. */
  pass: z.number().min(0.1).max(0.95),
  /** How often it can be begun in how many hours. */
  attempts: z.strictObject({ count: z.int().min(1).max(20), waitHours: z.int().min(1).max(720) }),
  /** Whether time stands while nobody is there. */
  saveAndReturn: z.boolean(),
  /** As many questions a room is worth. */
  roomWorth: z.int().min(1).max(30).default(5),
  tasks: z
    .array(
      z.strictObject({
        objective: name,
        rooms: count(5),
        items: count(60),
        /** Case studies, each with all of its questions. */
        cases: z.int().min(1).max(5).optional(),
      }),
    )
    .min(1),
  text: z.record(z.string(), z.strictObject({ title: name, lead: name })),
});

export type Exam = z.output<typeof examSchema>;

/** How long an exam lasts, in ms. */
export const limitOf = ({ minutes }: Pick<Exam, 'minutes'>): number => minutes * 60_000;
