import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { toChallengeId } from '#session/activities';
import { getRunRoute } from '../../game/saves/run-route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { type ArchivedRun, getRunSeed, restoreArchivedRun } from '../../platform/store/runs.ts';
import { announce } from '../../shell/announcements.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { downloadJson } from '../../shell/download.ts';

/** Lists a level's archived runs, which were abandoned, were replaced, or could not be opened. */
export function ArchivedRunList({
  runs,
  onChange,
}: {
  readonly runs: readonly ArchivedRun[];
  readonly onChange: () => void;
}) {
  const { t, i18n } = useTranslation('app');
  const { storage } = useServices();
  const [runToDelete, setRunToDelete] = useState<ArchivedRun | null>(null);
  if (runs.length === 0) return null;
  const nameOf = ({ at, run }: ArchivedRun) => {
    const seed = getRunSeed(run);
    return [
      new Date(at).toLocaleString(i18n.language, { dateStyle: 'medium', timeStyle: 'short' }),
      ...(toChallengeId(run.levelId) === null ? [] : [t('aside.year')]),
      t(`aside.outcome.${run.outcome}`),
      ...(seed === null ? [] : [t('aside.seed', { seed })]),
    ].join(' · ');
  };
  return (
    <details className="course-aside">
      <summary>{t('aside.title', { count: runs.length })}</summary>
      <ul>
        {runs.map((archived) => (
          <ArchivedRunItem
            key={archived.key}
            archivedRun={archived}
            name={nameOf(archived)}
            onDelete={() => setRunToDelete(archived)}
          />
        ))}
      </ul>
      {runToDelete !== null && (
        <ConfirmDialog
          title={t('aside.deleteTitle')}
          body={t('aside.deleteBody', { run: nameOf(runToDelete) })}
          confirm={t('aside.delete')}
          onCancel={() => setRunToDelete(null)}
          onConfirm={() => {
            setRunToDelete(null);
            void storage.remove(runToDelete.key).then(() => {
              announce(t('aside.deleted'));
              onChange();
            });
          }}
        />
      )}
    </details>
  );
}

function ArchivedRunItem(props: {
  readonly archivedRun: ArchivedRun;
  readonly name: string;
  readonly onDelete: () => void;
}) {
  const { t } = useTranslation('app');
  const services = useServices();
  const { key, run } = props.archivedRun;
  const { levelId } = run;
  const open = async () => {
    // Swap the level's current run with the archived one.
    const { archiveLevelRun } = await import('../../game/level-runs.ts');
    await archiveLevelRun(services, levelId, () => restoreArchivedRun(services.storage, props.archivedRun));
    navigate(getRunRoute(levelId, run.outcome !== 'running'));
  };
  return (
    <li>
      <span id={key}>{props.name}</span>
      <span className="app-row">
        <RunButton text={t('aside.open')} about={key} onPress={() => void open()} />
        <RunButton
          text={t('aside.export')}
          about={key}
          onPress={() => downloadJson(`${levelId}-${getRunSeed(run) ?? 'damaged'}.json`, run.save ?? null)}
        />
        <RunButton text={t('aside.delete')} about={key} onPress={props.onDelete} />
      </span>
    </li>
  );
}

function RunButton(props: { readonly text: string; readonly about: string; readonly onPress: () => void }) {
  return (
    <ActionButton size="small" aria-describedby={props.about} onPress={props.onPress}>
      {props.text}
    </ActionButton>
  );
}
