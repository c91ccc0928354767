import { useTranslation } from 'react-i18next';
import type { LevelProblem } from './take-levels.ts';

/** More of them at once help nobody. */
const MOST_SHOWN = 20;

/** What is wrong with the files of a level, as the command line says it: place, message, remedy. */
export function LevelProblems(props: { readonly title: string; readonly problems: readonly LevelProblem[] }) {
  const { t } = useTranslation('app');
  const left = props.problems.length - MOST_SHOWN;
  return (
    <div className="app-notice level-problems" data-kind="error" role="alert">
      <p>{props.title}</p>
      <ol>
        {props.problems.slice(0, MOST_SHOWN).map(({ place, path, message, remedy }) => (
          <li key={`${place} ${path} ${message}`}>
            <code>{path === '' ? place : `${place} ${path}`}</code>
            <p>{message}</p>
            <p className="level-remedy">{remedy}</p>
          </li>
        ))}
      </ol>
      {left > 0 && <p>{t('own.more', { count: left })}</p>}
    </div>
  );
}
