import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { CodeText } from '../../../shell/code-text.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { useExamPageContext } from '../exam-page-context.ts';
import { SolutionSteps } from './task-result.tsx';

/** The answer key of a performance task in an exam review. It needs no run, so it also serves a skipped task. */
export function TaskSolution({ id }: { readonly id: string }) {
  const { i18n } = useTranslation();
  const { rooms } = useExamPageContext();
  const level = useResolvedValue(() => rooms.load(id), id);
  if (level === null) return null;
  const text = selectTranslation(level.texts, i18n.language);
  return (
    <div className="task-result">
      <p>{text?.summary}</p>
      <ul className="task-requirements">
        {level.task?.checks.map((check) => (
          <li key={check.id}>
            {text?.objectives[check.id]?.title}
            <p className="exam-quiet">
              <CodeText text={String(text?.objectives[check.id]?.hints[0] ?? '')} />
            </p>
          </li>
        ))}
      </ul>
      <SolutionSteps level={level} isOpen />
    </div>
  );
}
