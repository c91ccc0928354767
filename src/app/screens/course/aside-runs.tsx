import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate } from '../../routes/use-route.ts';
import { useServices } from '../../services/services.ts';
import { announce } from '../../shell/announcements.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { downloadJson } from '../../shell/download.ts';
import { type AsideRun, seedOfRun, takeUpAgain } from '../../store/runs.ts';

/** Lists a level's archived runs, which were abandoned, were replaced, or could not be opened. */
export function AsideRuns({
  runs,
  onChange,
}: {
  readonly runs: readonly AsideRun[];
  readonly onChange: () => void;
}) {
  const { t, i18n } = useTranslation('app');
  const { keeper } = useServices();
  const [asked, setAsked] = useState<AsideRun | null>(null);
  if (runs.length === 0) return null;
  const nameOf = ({ at, run }: AsideRun) => {
    const seed = seedOfRun(run);
    return [
      new Date(at).toLocaleString(i18n.language, { dateStyle: 'medium', timeStyle: 'short' }),
      t(`aside.outcome.${run.outcome}`),
      ...(seed === null ? [] : [t('aside.seed', { seed })]),
    ].join(' · ');
  };
  return (
    <details className="course-aside">
      <summary>{t('aside.title', { count: runs.length })}</summary>
      <ul>
        {runs.map((aside) => (
          <AsideItem key={aside.key} aside={aside} name={nameOf(aside)} onDelete={() => setAsked(aside)} />
        ))}
      </ul>
      {asked !== null && (
        <ConfirmDialog
          title={t('aside.deleteTitle')}
          body={t('aside.deleteBody', { run: nameOf(asked) })}
          confirm={t('aside.delete')}
          onCancel={() => setAsked(null)}
          onConfirm={() => {
            setAsked(null);
            void keeper.remove(asked.key).then(() => {
              announce(t('aside.deleted'));
              onChange();
            });
          }}
        />
      )}
    </details>
  );
}

function AsideItem(props: {
  readonly aside: AsideRun;
  readonly name: string;
  readonly onDelete: () => void;
}) {
  const { t } = useTranslation('app');
  const services = useServices();
  const { key, run } = props.aside;
  const { levelId } = run;
  const open = async () => {
    // Swap the level's current run with the archived one.
    const { putAside } = await import('../../game/enter-game.ts');
    await putAside(services, levelId);
    await takeUpAgain(services.keeper, props.aside);
    const isRunning = run.outcome === 'running';
    navigate(isRunning ? { screen: 'play', levelId, seed: null } : { screen: 'debrief', levelId });
  };
  return (
    <li>
      <span id={key}>{props.name}</span>
      <span className="app-row">
        <AsideButton text={t('aside.open')} about={key} onPress={() => void open()} />
        <AsideButton
          text={t('aside.export')}
          about={key}
          onPress={() => downloadJson(`${levelId}-${seedOfRun(run) ?? 'damaged'}.json`, run.save ?? null)}
        />
        <AsideButton text={t('aside.delete')} about={key} onPress={props.onDelete} />
      </span>
    </li>
  );
}

function AsideButton(props: { readonly text: string; readonly about: string; readonly onPress: () => void }) {
  return (
    <button
      type="button"
      className="app-button"
      data-size="small"
      aria-describedby={props.about}
      onClick={props.onPress}
    >
      {props.text}
    </button>
  );
}
