import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamObjective, ExamQuestion } from '#exam';
import { selectTranslation } from '#i18n';
import type { CompiledLevel } from '#levels';
import type { Route } from '../../platform/routes/route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { type ExamPageContext, ExamPageContextProvider } from '../../study/exam/exam-page-context.ts';
import { useTaskTitleLabel } from '../../study/exam/task/task-titles.ts';
import type { HostedExamClient } from './hosted-exam-client.ts';
import { labRunStorageKey } from './hosted-exam-record.ts';

/** Provides a hosted exam's environment to the shared exam pages. */
export function HostedExamProvider(props: {
  readonly client: HostedExamClient;
  readonly pin: string;
  readonly exam: ExamPageContext['exam'];
  readonly questions: readonly ExamQuestion[];
  readonly objectives: readonly ExamObjective[];
  /** Looks up a level in another source, such as the evidence. It takes precedence over the exam paper. */
  readonly levelOf?: (id: string) => CompiledLevel | undefined;
  readonly children: ReactNode;
}) {
  const { client, pin, exam, questions, objectives, levelOf, children } = props;
  const { i18n } = useTranslation();
  const paper = useStore(client.paper);
  const { language } = i18n;
  const environment = useMemo((): ExamPageContext => {
    const find = (id: string) => levelOf?.(id) ?? paper?.levels.find((level) => level.id === id);
    return {
      exam,
      items: questions,
      objectives,
      wayOut: null,
      pageOf: (...path): Route => ({ screen: 'class', pin, ...(path.length === 0 ? {} : { path }) }),
      textOf(id) {
        const { title = id, summary = '' } = selectTranslation(find(id)?.texts ?? {}, language) ?? {};
        const minutes = paper?.minutes[id];
        return { title, summary, ...(minutes === undefined ? {} : { minutes }) };
      },
      rooms: {
        async load(id) {
          const level = find(id);
          if (level === undefined) throw new Error(`The exam has no level ${id}`);
          return level;
        },
        keyOf: (id) => labRunStorageKey(pin, id),
        onSaved: client.queueRun,
      },
    };
  }, [client, pin, exam, questions, objectives, levelOf, paper, language]);
  const label = useTaskTitleLabel();
  const textOf = (id: string) => {
    const text = environment.textOf(id);
    return { ...text, title: label(id, text.title) };
  };
  return <ExamPageContextProvider value={{ ...environment, textOf }}>{children}</ExamPageContextProvider>;
}
