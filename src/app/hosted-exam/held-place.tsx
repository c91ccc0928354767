import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamObjective, PracticeItem } from '#exam';
import { textsFor } from '#i18n';
import type { CompiledLevel } from '#levels';
import { type ExamPlace, ExamPlaceProvider } from '../exam/exam-place.ts';
import type { Route } from '../routes/route.ts';
import { useStore } from '../store/external-store.ts';
import type { HeldExam } from './held-exam.ts';
import { roomKey } from './held-record.ts';

/** Provides a hosted exam's environment to the shared exam pages. */
export function HeldPlace(props: {
  readonly held: HeldExam;
  readonly pin: string;
  readonly exam: ExamPlace['exam'];
  readonly items: readonly PracticeItem[];
  readonly objectives: readonly ExamObjective[];
  /** Looks up a level in another source, such as the evidence. It takes precedence over the exam paper. */
  readonly levelOf?: (id: string) => CompiledLevel | undefined;
  readonly children: ReactNode;
}) {
  const { held, pin, exam, items, objectives, levelOf, children } = props;
  const { i18n } = useTranslation();
  const paper = useStore(held.paper);
  const { language } = i18n;
  const place = useMemo((): ExamPlace => {
    const find = (id: string) => levelOf?.(id) ?? paper?.levels.find((level) => level.id === id);
    return {
      exam,
      items,
      objectives,
      wayOut: null,
      pageOf: (...path): Route => ({ screen: 'class', pin, ...(path.length === 0 ? {} : { path }) }),
      textOf(id) {
        const { title = id, summary = '' } = textsFor(find(id)?.texts ?? {}, language) ?? {};
        const minutes = paper?.minutes[id];
        return { title, summary, ...(minutes === undefined ? {} : { minutes }) };
      },
      rooms: {
        async load(id) {
          const level = find(id);
          if (level === undefined) throw new Error(`The exam has no level ${id}`);
          return level;
        },
        keyOf: (id) => roomKey(pin, id),
        onKept: held.keepRun,
      },
    };
  }, [held, pin, exam, items, objectives, levelOf, paper, language]);
  return <ExamPlaceProvider value={place}>{children}</ExamPlaceProvider>;
}
