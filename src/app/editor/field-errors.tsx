import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from '../platform/store/external-store.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { describeDraftError, type ErrorTarget, findErrorTarget, isUnwritten } from './draft-errors.ts';
import { useLevelDraft } from './use-level-draft.ts';

const SUMMARY_ID = 'editor-problems';

/** Returns the draft's errors with the places that show them. Until a level has a solution, an empty part is a task. */
function useLocatedErrors() {
  const { draft, state } = useLevelDraft();
  const targets = useStore(draft.errorTargets);
  return state.problems.map((error) => ({
    error,
    target: findErrorTarget(error, targets),
    isTask: state.solution.length === 0 && isUnwritten(error),
  }));
}

/** Registers a control or section as the place for the errors in some values. Returns their messages. */
export function useFieldErrors(keys: readonly string[], target: Omit<ErrorTarget, 'key'>): readonly string[] {
  const { errorTargets } = useLevelDraft().draft;
  const { elementId, label, isSection } = target;
  const keyList = keys.join('\n');
  useEffect(() => {
    if (keyList === '') return;
    const added = keyList.split('\n').map((key) => ({ key, elementId, label, isSection }));
    errorTargets.set([...errorTargets.get(), ...added]);
    return () => errorTargets.set(errorTargets.get().filter((one) => !added.includes(one)));
  }, [errorTargets, keyList, elementId, label, isSection]);
  const own = useLocatedErrors().filter((one) => !one.isTask && one.target?.elementId === elementId);
  return [...new Set(own.map(({ error }) => describeDraftError(error)))];
}

/** Scrolls to an element and focuses it, or its first check box if it is a group. */
function focusElement(id: string): void {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'center' });
  (element?.querySelector('input') ?? element)?.focus({ preventScroll: true });
}

/** A button that shows the number of errors and leads to their summary. */
export function ErrorSummaryButton() {
  const { t } = useTranslation('editor');
  const entries = useSummaryEntries();
  if (entries.length === 0) return null;
  const hasErrors = entries.some(({ isTask }) => !isTask);
  return (
    <ActionButton
      {...(hasErrors && { className: 'editor-problem-count' })}
      onPress={() => focusElement(SUMMARY_ID)}
    >
      {t(hasErrors ? 'check.title' : 'check.tasks')} ({entries.length})
    </ActionButton>
  );
}

function useSummaryEntries() {
  const entries = useLocatedErrors().map(({ error, target, isTask }) => ({
    isTask,
    elementId: target?.elementId,
    label: target?.label ?? `${error.file}:${error.line}:${error.column} ${error.path}`,
    message: describeDraftError(error),
  }));
  const unique = new Map(entries.map((entry) => [`${entry.label} ${entry.message}`, entry]));
  const order = [...document.querySelectorAll('.editor [id]')].map(({ id }) => id);
  const position = ({ elementId }: (typeof entries)[number]) =>
    elementId === undefined ? order.length : order.indexOf(elementId);
  return [...unique.values()].sort((a, b) => position(a) - position(b));
}

/** Lists the draft's errors and remaining tasks, each with a link to its field. */
export function ErrorSummary() {
  const { t } = useTranslation('editor');
  const entries = useSummaryEntries();
  if (entries.length === 0) return null;
  const hasErrors = entries.some(({ isTask }) => !isTask);
  return (
    <section
      className="app-notice editor-summary"
      data-kind={hasErrors ? 'error' : undefined}
      aria-labelledby={SUMMARY_ID}
    >
      <h2 id={SUMMARY_ID} tabIndex={-1}>
        {hasErrors ? t('check.some', { count: entries.length }) : t('check.tasks')}
      </h2>
      <ul>
        {entries.map(({ elementId, label, message }) => (
          <li key={`${label} ${message}`}>
            {elementId === undefined ? (
              <>
                <code>{label}</code> {message} {t('error.inFile')}
              </>
            ) : (
              <a
                href={location.hash}
                onClick={(event) => {
                  // The URL fragment holds the route, so the link cannot point to the field's ID.
                  event.preventDefault();
                  focusElement(elementId);
                }}
              >
                <strong>{label}:</strong> {message}
              </a>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
