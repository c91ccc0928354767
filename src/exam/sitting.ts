import { z } from 'zod';
import { type Answer, isWholeAnswer } from './answer.ts';
import type { PracticeItem } from './item-schema.ts';

const moment = z.int().min(0);
const common = { id: z.string(), objective: z.string(), isFlagged: z.boolean() };

const taskSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('item'),
    ...common,
    answer: z.array(z.string().max(200)).max(50),
    /** When the answer was last changed. */
    at: moment.nullable(),
  }),
  z.strictObject({
    kind: z.literal('room'),
    ...common,
    seed: z.int().min(0).max(0xffff_ffff),
    begunAt: moment.nullable(),
    endedAt: moment.nullable(),
  }),
]);

/** One candidate's exam attempt. All times are elapsed ms on the exam timer, which can be paused. */
export const sittingSchema = z.strictObject({
  exam: z.string(),
  seed: z.int().min(0).max(0xffff_ffff),
  tasks: z.array(taskSchema).min(1).max(400),
  /** The index of the current task. */
  now: z.int().min(0),
  finishedAt: moment.nullable(),
});

export type Sitting = z.output<typeof sittingSchema>;
/** A question or lab, with the candidate's progress on it. */
export type Task = Sitting['tasks'][number];

/** A candidate's action. All actions except `goTo` and `finish` apply to the current task. */
export type Act =
  | { readonly act: 'answer'; readonly answer: Answer }
  | { readonly act: 'flag'; readonly isFlagged: boolean }
  | { readonly act: 'goTo'; readonly task: number }
  | { readonly act: 'beginRoom' }
  | { readonly act: 'endRoom' }
  | { readonly act: 'finish' };

/**
 * Returns the attempt after an action. Invalid actions, and actions after the exam has finished, are ignored.
 */
export function afterAct(sitting: Sitting, act: Act, at: number): Sitting {
  if (sitting.finishedAt !== null) return sitting;
  if (act.act === 'finish') return { ...sitting, finishedAt: at };
  if (act.act === 'goTo')
    return sitting.tasks[act.task] === undefined ? sitting : { ...sitting, now: act.task };
  const tasks = sitting.tasks.map((task, index) => (index === sitting.now ? changed(task, act, at) : task));
  return { ...sitting, tasks };
}

function changed(task: Task, act: Exclude<Act, { readonly act: 'goTo' | 'finish' }>, at: number): Task {
  if (act.act === 'flag') return { ...task, isFlagged: act.isFlagged };
  if (task.kind === 'item') return act.act === 'answer' ? { ...task, answer: [...act.answer], at } : task;
  if (act.act === 'beginRoom') return { ...task, begunAt: task.begunAt ?? at };
  return act.act === 'endRoom' && task.begunAt !== null ? { ...task, endedAt: task.endedAt ?? at } : task;
}

/** Whether a question is fully answered or a lab has ended. A retired question counts as complete. */
export function isDone(task: Task, items: readonly PracticeItem[]): boolean {
  if (task.kind === 'room') return task.endedAt !== null;
  const item = items.find(({ id }) => id === task.id);
  return item === undefined || isWholeAnswer(item, task.answer);
}
