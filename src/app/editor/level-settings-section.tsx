import { useTranslation } from 'react-i18next';
import { getGenerationRules } from '#domain/selectors';
import { consoleIds } from '#levels';
import { toLevelKey } from './draft-errors.ts';
import { CheckboxGroupField, DebouncedTextField, LevelSelectField, parseWholeNumber } from './fields.tsx';
import { suitsGeneration } from './offered-kinds.ts';
import { EditorSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

const weekdays = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;
const backupChoices = ['automatic', 'nightly', 'none'] as const;
const difficulties = ['1', '2', '3'] as const;
const skills = [
  'cabling',
  'storage',
  'networks',
  'windows',
  'cluster',
  'quorum',
  'exchange',
  'failover',
  'planning',
  'diagnosis',
  'backup',
  'balancing',
] as const;

/** Edits the level's times, users, default backup job, course map details, coach setting and consoles. */
export function LevelSettingsSection() {
  const { t } = useTranslation(['editor', 'common', 'consoles-cluadmin']);
  const { draft, state } = useLevelDraft();
  const { level } = state;
  const { supportsExchange, isServerCore } = getGenerationRules(level);
  const usersKey = 'mailUsers' in level ? 'mailUsers' : 'users';
  const set = (path: readonly string[], value: unknown) => draft.edit([{ file: 'level.yaml', path, value }]);
  return (
    <EditorSection id="setting" title={t('editor:setting.title')}>
      <div className="editor-row">
        <LevelSelectField
          label={t('editor:setting.weekday')}
          valueKeys={[toLevelKey(['weekday'])]}
          value={level.weekday}
          options={weekdays.map((id, index) => ({ id, label: t(`common:weekday.${index as 0}`) }))}
          onChange={(id) => set(['weekday'], id)}
        />
        <DebouncedTextField
          label={t('editor:setting.starts')}
          valueKeys={[toLevelKey(['starts'])]}
          value={level.starts ?? ''}
          onChange={(value) => set(['starts'], value.trim())}
        />
        <DebouncedTextField
          label={t('editor:setting.deadline')}
          valueKeys={[toLevelKey(['deadline'])]}
          value={level.deadline ?? ''}
          hint={t('editor:setting.spanHint')}
          onChange={(value) => set(['deadline'], value.trim())}
        />
        <DebouncedTextField
          label={t('editor:setting.users')}
          valueKeys={[toLevelKey([usersKey])]}
          inputMode="numeric"
          value={String(level[usersKey] ?? '')}
          onChange={(value) => set([usersKey], parseWholeNumber(value))}
        />
        {supportsExchange && (
          <LevelSelectField
            label={t('editor:setting.backups')}
            valueKeys={[toLevelKey(['backups'])]}
            value={level.backups ?? 'automatic'}
            options={backupChoices.map((id) => ({ id, label: t(`editor:setting.backupChoice.${id}`) }))}
            onChange={(id) => set(['backups'], id === 'automatic' ? undefined : id)}
          />
        )}
      </div>
      <CourseFields />
      {!isServerCore && (
        <CheckboxGroupField
          label={t('editor:setting.tools')}
          valueKeys={[toLevelKey(['tools'])]}
          values={level.tools ?? []}
          options={consoleIds.map((id) => ({ id, label: t(`consoles-cluadmin:desktop.console.${id}`) }))}
          onChange={(ids) => set(['tools'], ids)}
        />
      )}
    </EditorSection>
  );
}

/** Edits the level's course map details and coach setting. */
function CourseFields() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useLevelDraft();
  const { course, coach } = state.level;
  // A level without course map details gets the difficulty that the form shows.
  const defaults =
    course === undefined ? [{ file: 'level.yaml', path: ['course'], value: { difficulty: 1 } }] : [];
  const set = (path: readonly string[], value: unknown) =>
    draft.edit([...(path[0] === 'course' ? defaults : []), { file: 'level.yaml', path, value }]);
  return (
    <>
      <div className="editor-row">
        <DebouncedTextField
          label={t('editor:setting.minutes')}
          valueKeys={[toLevelKey(['course', 'minutes'])]}
          inputMode="numeric"
          value={String(course?.minutes ?? '')}
          onChange={(value) => set(['course', 'minutes'], parseWholeNumber(value))}
        />
        <LevelSelectField
          label={t('editor:setting.difficulty')}
          valueKeys={[toLevelKey(['course', 'difficulty'])]}
          value={String(course?.difficulty ?? 1) as (typeof difficulties)[number]}
          options={difficulties.map((id) => ({ id, label: t(`app:course.difficulty.${id}`) }))}
          onChange={(id) => set(['course', 'difficulty'], Number(id))}
        />
        <LevelSelectField
          label={t('editor:setting.coach')}
          valueKeys={[toLevelKey(['coach'])]}
          value={coach ?? 'off'}
          options={[
            { id: 'off', label: t('editor:setting.coachOff') },
            { id: 'offered', label: t('editor:setting.coachOffered') },
            { id: 'on', label: t('editor:setting.coachOn') },
          ]}
          onChange={(id) => set(['coach'], id === 'off' ? undefined : id)}
        />
      </div>
      <CheckboxGroupField
        label={t('editor:setting.skills')}
        valueKeys={[toLevelKey(['course', 'skills'])]}
        values={course?.skills ?? []}
        options={skills
          .filter((id) => course?.skills?.includes(id) || suitsGeneration(state.level, id))
          .map((id) => ({ id, label: t(`app:course.skill.${id}`) }))}
        onChange={(ids) => set(['course', 'skills'], ids)}
      />
    </>
  );
}
