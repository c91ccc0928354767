import { useState } from 'react';
import { isRecord } from '#kernel';
import type { ModuleRoute } from '../../platform/routes/module-route.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';

/** The ID of the chosen option by screen ID. It is empty if the answer was shown without a choice. */
export type Answers = Readonly<Record<string, string>>;

/** Keeps the answers in an introduction or check until the trainee finishes it or closes the tab. */
export function useAnswers({ moduleId, part, isPresented }: ModuleRoute) {
  const key = `cluster-room:answers:${moduleId}/${part}${isPresented ? ':presented' : ''}`;
  const [answers, setAnswers] = useState(() => {
    const stored = readSessionValue(key);
    return (isRecord(stored) ? stored : {}) as Answers;
  });
  const save = (next: Answers): Answers => {
    setAnswers(next);
    writeSessionValue(key, next);
    return next;
  };
  return {
    answers,
    /** Returns all answers, including the new one. */
    answer: (screenId: string, optionId: string) => save({ ...answers, [screenId]: optionId }),
    clear: () => void save({}),
  };
}
