import { useTranslation } from 'react-i18next';
import type { LocalizedLevelError } from './import-levels.ts';

const MAX_SHOWN = 20;

/** Lists the errors in a level's files with their locations and remedies, as the command line does. */
export function LevelErrorList(props: {
  readonly title: string;
  readonly problems: readonly LocalizedLevelError[];
}) {
  const { t } = useTranslation('app');
  const hiddenCount = props.problems.length - MAX_SHOWN;
  return (
    <div className="app-notice level-problems" data-kind="error" role="alert">
      <p>{props.title}</p>
      <ol>
        {props.problems.slice(0, MAX_SHOWN).map(({ place, path, message, remedy }) => (
          <li key={`${place} ${path} ${message}`}>
            <code>{path === '' ? place : `${place} ${path}`}</code>
            <p>{message}</p>
            <p className="level-remedy">{remedy}</p>
          </li>
        ))}
      </ol>
      {hiddenCount > 0 && <p>{t('own.more', { count: hiddenCount })}</p>}
    </div>
  );
}
