import { levelIndex } from 'virtual:levels';
import { type FormEvent, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import { type ClassRecord, MAX_COURSE_DAYS, MAX_COURSE_LABS, MAX_DISPLAY_NAME_LENGTH } from '#classroom';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import type { ApiError } from '../../api/api-request.ts';
import { useApiQuery } from '../../api/use-api-query.ts';
import { hrefOf } from '../../routes/route.ts';
import { navigate } from '../../routes/use-route.ts';
import { formatLevelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { useInstructorApi } from '../instructor-api.ts';

/** Takes the place of the course's ID in the route to this page. */
export const NEW_COURSE_ID = 'new';
const DEFAULT_KEPT_DAYS = 180;
const LEVEL_POLL_MS = 30_000;

/** The form that creates a course from an ordered list of levels. */
export function NewCoursePage() {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const [levelIds, setLevelIds] = useState<readonly string[]>([]);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isSubmitting, setSubmitting] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const request = { title: String(form.get('title')), levelIds, keptDays: Number(form.get('days')) };
    setSubmitting(true);
    const response = await api<ClassRecord>('POST', 'courses', request);
    setSubmitting(false);
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'course' });
    else setProblem(response.error);
  };
  return (
    <div className="app-screen">
      <main className="app-page trainer course-page" id="main" tabIndex={-1}>
        <h1>{t('course.new')}</h1>
        <form className="class-form" onSubmit={(event) => void submit(event)}>
          <label htmlFor={`${id}-name`}>{t('trainer.name')}</label>
          <input id={`${id}-name`} name="title" required maxLength={MAX_DISPLAY_NAME_LENGTH} />
          <LabList levelIds={levelIds} onChange={setLevelIds} />
          <label htmlFor={`${id}-days`}>{t('course.keptDays')}</label>
          <input
            id={`${id}-days`}
            name="days"
            type="number"
            required
            min={1}
            max={MAX_COURSE_DAYS}
            defaultValue={DEFAULT_KEPT_DAYS}
          />
          <ApiErrorNotice problem={problem} />
          <div className="app-row">
            <button
              type="submit"
              className="app-button"
              data-kind="primary"
              disabled={isSubmitting || levelIds.length === 0}
            >
              {t('course.create')}
            </button>
            <a className="app-button" href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
              {t('desk.back')}
            </a>
          </div>
        </form>
      </main>
    </div>
  );
}

/** Returns a function that describes a level by its number, title and duration. */
function useLevelLabel(): (levelId: string) => string {
  const { t } = useTranslation('class');
  const textsOf = useLevelTitleLookup();
  return (levelId) => {
    const minutes = levelIndex.find(({ id }) => id === levelId)?.course?.minutes;
    const name = `${formatLevelNumber(levelId)} · ${textsOf(levelId).title}`;
    return minutes === undefined ? name : t('course.withMinutes', { name, minutes });
  };
}

/** Lets the instructor add, reorder and remove labs. A level can appear only once. */
function LabList(props: {
  readonly levelIds: readonly string[];
  readonly onChange: (levelIds: readonly string[]) => void;
}) {
  const { t } = useTranslation('class');
  const { levelIds, onChange } = props;
  const api = useInstructorApi();
  const id = useId();
  const picker = useRef<HTMLSelectElement>(null);
  const labelOf = useLevelLabel();
  const server = useApiQuery(
    ['levels'],
    () => api<{ levels: readonly string[] }>('GET', 'classes'),
    z.object({ levels: z.array(z.string()) }),
    LEVEL_POLL_MS,
  );
  const all = new Set([...levelIndex.map((level) => level.id), ...(server.data?.levels ?? [])]);
  const available = [...all].filter((level) => !levelIds.includes(level));
  const rowButton = (label: string, level: string, next: readonly string[]) => (
    <button
      type="button"
      className="app-button"
      data-size="small"
      aria-label={`${label}: ${labelOf(level)}`}
      onClick={() => {
        onChange(next);
        // The button can disappear along with its position in the list.
        if (next.indexOf(level) < 1) picker.current?.focus();
      }}
    >
      {label}
    </button>
  );
  return (
    <>
      <label htmlFor={id}>{t('trainer.level')}</label>
      <select id={id} ref={picker}>
        {available.map((level) => (
          <option key={level} value={level}>
            {labelOf(level)}
          </option>
        ))}
      </select>
      <button
        type="button"
        className="app-button"
        disabled={available.length === 0 || levelIds.length >= MAX_COURSE_LABS}
        onClick={() => onChange([...levelIds, picker.current?.value ?? ''])}
      >
        {t('course.addLab')}
      </button>
      {levelIds.length === 0 && <p className="class-quiet">{t('course.noLabs')}</p>}
      <ol className="course-labs" aria-label={t('course.labs')}>
        {levelIds.map((level, index) => {
          const others = levelIds.toSpliced(index, 1);
          return (
            <li key={level} className="app-card">
              <span>{t('course.lab', { number: index + 1, title: labelOf(level) })}</span>
              <div className="app-row">
                {index > 0 && rowButton(t('course.moveUp'), level, others.toSpliced(index - 1, 0, level))}
                {rowButton(t('desk.remove'), level, others)}
              </div>
            </li>
          );
        })}
      </ol>
    </>
  );
}
