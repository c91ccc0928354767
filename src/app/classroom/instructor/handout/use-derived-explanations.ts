import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HandoutLevel } from '#api';
import { EngineError } from '#session';
import { explainFaultyRun, listUnexplainedRuns } from './explain-faulty-run.ts';

/** How long to simulate before the page can respond again. */
const SLICE_MS = 40;

/** The explanations of a level's faulty runs, by ID. */
export type DerivedExplanations = ReadonlyMap<string, string>;

function* explainLevel(level: HandoutLevel): Generator<unknown, DerivedExplanations> {
  const explanations = new Map<string, string>();
  for (const run of listUnexplainedRuns(level))
    try {
      const text = yield* explainFaultyRun(level, run);
      if (text !== null) explanations.set(run.id, text);
    } catch (error) {
      // A custom level's faulty run may never have been validated. It keeps its description and its result.
      if (!(error instanceof EngineError)) throw error;
    }
  return explanations;
}

/** Plays the faulty runs that have no written explanation. The result grows by one level at a time. */
export function useDerivedExplanations(levels: readonly HandoutLevel[]): readonly DerivedExplanations[] {
  const { language } = useTranslation().i18n;
  const [done, setDone] = useState<readonly DerivedExplanations[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the explanations are in the interface language
  useEffect(() => {
    function* explainAll() {
      let all: readonly DerivedExplanations[] = [];
      for (const level of levels) {
        all = [...all, yield* explainLevel(level)];
        setDone(all);
      }
    }
    const work = explainAll();
    const resume = () => {
      const until = performance.now() + SLICE_MS;
      while (performance.now() < until) if (work.next().done) return;
      timer = setTimeout(resume);
    };
    let timer = setTimeout(resume);
    setDone([]);
    return () => clearTimeout(timer);
  }, [levels, language]);
  return done;
}
