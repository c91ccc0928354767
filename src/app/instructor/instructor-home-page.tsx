import { levelIndex } from 'virtual:levels';
import { type FormEvent, useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassRecord, getExpiryTime } from '#classroom';
import { selectTranslation } from '#i18n';
import { ApiErrorNotice } from '../api/api-error-notice.tsx';
import type { ApiError } from '../api/api-request.ts';
import { loadAnyLevel } from '../custom-levels/load-any-level.ts';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { ConfirmDialog } from '../shell/confirm-dialog.tsx';
import { formatLevelNumber, useLevelTitleLookup } from '../shell/level-title.ts';
import { useStore } from '../store/external-store.ts';
import { AccountButtons } from './account-buttons.tsx';
import { NEW_COURSE_ID } from './course/new-course-page.tsx';
import { NewExamSessionForm } from './exam/new-exam-session-form.tsx';
import { useInstructorApi } from './instructor-api.ts';

/** Lists the server's classes and exam sessions, with forms for creating new ones. */
export function InstructorHomePage({ onToken }: { readonly onToken: (token: string) => void }) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [classes, setClasses] = useState<readonly ClassRecord[] | null>(null);
  const [levels, setLevels] = useState<readonly string[] | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [deleting, setDeleting] = useState<ClassRecord | null>(null);
  const [round, setRound] = useState(0);
  const heading = useRef<HTMLHeadingElement>(null);
  // The password field that had focus has been removed.
  useEffect(() => heading.current?.focus(), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: changing `round` reloads the list
  useEffect(() => {
    void api<{ classes: readonly ClassRecord[]; levels: readonly string[] }>('GET', 'classes').then(
      (response) => {
        if (!response.ok) return setProblem(response.error);
        setClasses(response.value.classes);
        setLevels(response.value.levels);
      },
    );
  }, [api, round]);
  const remove = async ({ id }: ClassRecord) => {
    setDeleting(null);
    const response = await api('DELETE', `classes/${id}`);
    if (!response.ok) setProblem(response.error);
    setRound(round + 1);
    // The focused button is removed along with its class.
    heading.current?.focus();
  };
  return (
    <div className="app-screen">
      <main className="app-page trainer" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1 ref={heading} tabIndex={-1}>
            {t('trainer.title')}
          </h1>
          <AccountButtons onToken={onToken} />
        </header>
        <ApiErrorNotice problem={problem} />
        <section aria-labelledby="classes">
          <h2 id="classes">{t('trainer.classes')}</h2>
          {classes?.length === 0 && <p className="class-quiet">{t('trainer.none')}</p>}
          <ul className="class-list">
            {classes?.map((one) => (
              <ClassItem key={one.id} record={one} onDelete={() => setDeleting(one)} />
            ))}
          </ul>
          <NewCourseLink />
        </section>
        {levels !== null && <NewForms levels={levels} onProblem={setProblem} />}
        {deleting !== null && (
          <ConfirmDialog
            title={t('trainer.deleteTitle', { title: deleting.settings.title })}
            body={t('trainer.deleteBody')}
            confirm={t('trainer.delete')}
            onConfirm={() => void remove(deleting)}
            onCancel={() => setDeleting(null)}
          />
        )}
      </main>
    </div>
  );
}

function NewCourseLink() {
  const { t } = useTranslation('class');
  return (
    <div className="class-tools course-offer">
      <a className="app-button" href={hrefOf({ screen: 'trainer', classId: NEW_COURSE_ID, view: 'course' })}>
        {t('course.new')}
      </a>
      <span className="class-quiet">{t('course.about')}</span>
    </div>
  );
}

function ClassItem({
  record: one,
  onDelete,
}: {
  readonly record: ClassRecord;
  readonly onDelete: () => void;
}) {
  const { t, i18n } = useTranslation('class');
  const date = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' });
  const { title, levelId, levelTitles, exam, course } = one.settings;
  const view = (course && 'course') ?? (exam && 'exam') ?? 'desks';
  return (
    <li className="app-card">
      <div>
        <strong>{title}</strong>
        <span className="class-list-pin">{one.pin}</span>
        <p className="class-quiet">
          {exam !== undefined && `${t('exam.kind')}: `}
          {course === undefined
            ? (selectTranslation(levelTitles, i18n.language) ?? levelId)
            : t('course.summary', { count: course.labs.length })}{' '}
          · {t('trainer.kept', { date: date.format(getExpiryTime(one)) })}
        </p>
      </div>
      <div className="app-row">
        <a
          className="app-button"
          data-kind="primary"
          href={hrefOf({ screen: 'trainer', classId: one.id, view })}
          aria-label={`${t('trainer.open')}: ${title}`}
        >
          {t('trainer.open')}
        </a>
        <button
          type="button"
          className="app-button"
          data-kind="quiet"
          aria-label={`${t('trainer.delete')}: ${title}`}
          onClick={onDelete}
        >
          {t('trainer.delete')}
        </button>
      </div>
    </li>
  );
}

interface NewClassProps {
  readonly levels: readonly string[];
  readonly onProblem: (problem: ApiError) => void;
}

const NewForms = (props: NewClassProps) => (
  <div className="class-columns">
    <NewClassForm {...props} />
    <NewExamSessionForm />
  </div>
);

function NewClassForm(props: NewClassProps) {
  const { t, i18n } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const { storage } = useServices();
  const today = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium' }).format(Date.now());
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const levelId = String(form.get('level'));
    const isOnServer = props.levels.includes(levelId) || levelIndex.some((level) => level.id === levelId);
    const response = await api<ClassRecord>('POST', 'classes', {
      title: String(form.get('title')),
      levelId,
      ...(isOnServer ? {} : { level: await loadAnyLevel(storage, levelId) }),
      seeds: String(form.get('seeds')),
      clock: String(form.get('clock')),
    });
    if (response.ok) navigate({ screen: 'trainer', classId: response.value.id, view: 'desks' });
    else props.onProblem(response.error);
  };
  const choice = (name: string, value: string, text: string, isFirst: boolean) => (
    <label className="class-choice">
      <input type="radio" name={name} value={value} defaultChecked={isFirst} /> {text}
    </label>
  );
  return (
    <section aria-labelledby={`${id}-title`} className="app-card class-new">
      <h2 id={`${id}-title`}>{t('trainer.newClass')}</h2>
      <form onSubmit={(event) => void submit(event)}>
        <label htmlFor={`${id}-name`}>{t('trainer.name')}</label>
        <input id={`${id}-name`} name="title" required maxLength={40} defaultValue={today} />
        <LevelChoice serverLevels={props.levels} />
        <fieldset>
          <legend>{t('trainer.seeds')}</legend>
          {choice('seeds', 'same', t('trainer.seedsSame'), true)}
          {choice('seeds', 'own', t('trainer.seedsOwn'), false)}
        </fieldset>
        <fieldset>
          <legend>{t('trainer.clock')}</legend>
          {choice('clock', 'own', t('trainer.clockOwn'), true)}
          {choice('clock', 'class', t('trainer.clockClass'), false)}
        </fieldset>
        <button type="submit" className="app-button" data-kind="primary">
          {t('trainer.make')}
        </button>
      </form>
    </section>
  );
}

/**
 * A drop-down list of the built-in levels, the instructor's custom levels, and the levels in the server's
 * data folder (`beside`).
 */
function LevelChoice({ serverLevels: beside }: { readonly serverLevels: readonly string[] }) {
  const { t } = useTranslation('class');
  const id = useId();
  const ownLevels = useStore(useServices().ownLevels);
  const textsOf = useLevelTitleLookup();
  const custom = Object.entries(ownLevels).flatMap(([level, { isReady }]) => (isReady ? [level] : []));
  const numbered = (level: string) => `${formatLevelNumber(level)} · ${textsOf(level).title}`;
  const group = (label: string, levels: readonly string[], nameOf: (level: string) => string) =>
    levels.length > 0 && (
      <optgroup label={label}>
        {levels.map((level) => (
          <option key={level} value={level}>
            {nameOf(level)}
          </option>
        ))}
      </optgroup>
    );
  const course = levelIndex.map((level) => level.id);
  return (
    <>
      <label htmlFor={id}>{t('trainer.level')}</label>
      <select id={id} name="level" defaultValue={course[1]}>
        {group(t('trainer.course'), course, numbered)}
        {group(t('trainer.own'), custom, numbered)}
        {group(t('trainer.beside'), beside, (level) => textsOf(level).title)}
      </select>
    </>
  );
}
