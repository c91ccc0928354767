import { useTranslation } from 'react-i18next';
import { recordRepair } from '#authoring';
import { describeCommand } from '#content';
import { areObjectivesMet } from '#domain/selectors';
import { translate } from '#i18n';
import { toPlainText } from '#kernel';
import type { Session } from '#session';
import { type FileEdit, textFileOf } from '../draft.ts';
import { EditorPlayModeButton } from '../hardware-section.tsx';
import { LevelTextField } from '../level-text-field.tsx';
import { PendingRecordingPrompt } from '../pending-recording.tsx';
import { EditorSection } from '../section.tsx';
import { useLevelDraft } from '../use-level-draft.ts';

const isComplete = (session: Session): boolean => areObjectivesMet(session.frame().world);
const splitLines = (typed: string) => typed.split('\n').flatMap((line) => line.trim() || []);

/** Records the reference solution, from which the time limit and each cause's fix follow. */
export function RepairStep() {
  const { t } = useTranslation('lab');
  const { draft, state } = useLevelDraft();
  const { solution, languages, texts, level } = state;
  const save = (session: Session) => {
    const repair = recordRepair(session);
    if (repair === null) return;
    const fixes = Object.entries(repair.fixes).flatMap(([id, commands]) =>
      languages.map(
        (language): FileEdit => ({
          file: textFileOf(language),
          path: ['causes', id, 'fix'],
          value: commands.map((command) => describeCommand(command, translate)),
        }),
      ),
    );
    draft.edit([
      { file: 'solution.yaml', path: ['steps'], value: repair.steps },
      // The results of the faulty runs depend on the solution, so validation generates them again.
      { file: 'blunders.yaml', path: ['blunders'], value: [] },
      { file: 'level.yaml', path: ['deadline'], value: repair.deadline },
      ...fixes,
    ]);
  };
  const text = texts[languages[0] ?? 'en'] ?? {};
  const summaryOf = (id: string) => toPlainText(text.causes?.[id]?.summary ?? id);
  const describeRecording = (session: Session) => {
    const id = session.frame().world.goal.objectives.find(({ metAt }) => metAt === null)?.id;
    if (id === undefined) return t('repair.complete');
    return t('repair.incomplete', { objective: text.objectives?.[id]?.title ?? id });
  };
  return (
    <EditorSection id="solution" title={t('repair.title')} text={t('repair.text')}>
      <p>{solution.length === 0 ? t('repair.none') : t('repair.recorded', { count: solution.length })}</p>
      <PendingRecordingPrompt
        mode="solve"
        text={describeRecording}
        actions={[{ text: t('repair.save'), apply: save, isAvailable: isComplete }]}
      />
      <EditorPlayModeButton mode="solve" text={t('repair.record')} />
      {(solution.length === 0 ? [] : (level.causes ?? [])).map(({ id }) => (
        <LevelTextField
          key={id}
          label={t('repair.fix', { cause: summaryOf(id) })}
          path={['causes', id, 'fix']}
          read={({ causes }) => (causes?.[id]?.fix ?? []).join('\n')}
          write={splitLines}
          lines={3}
          hint={t('repair.fixHint')}
        />
      ))}
    </EditorSection>
  );
}
