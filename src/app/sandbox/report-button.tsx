import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { countTrials } from '#report';
import { forkForFailureTest, getInitialWorld } from '#session';
import type { Game } from '../game/game.ts';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { type FailureTestProgress, startFailureTest } from '../play/failure-test/start-failure-test.ts';
import { ActionButton } from '../shell/controls/button.tsx';

/** Pauses the sandbox, tests its cluster as it was built, and downloads the report. */
export function ReportButton({ game: { session, pacer } }: { readonly game: Game }) {
  const { t } = useTranslation(['report', 'failure-test']);
  const { title: levelTitle } = useCompiledLevelTitle(session.level);
  const [progress, setProgress] = useState<FailureTestProgress | null>(null);
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);
  const start = async () => {
    pacer.setPace('paused');
    const { exportReport } = await import('../play/print/export-report.ts');
    const built = getInitialWorld(session.level, session.seed);
    // In the empty racks, the run itself builds the cluster.
    const world = forkForFailureTest(built.cluster === null ? session.frame().world : built);
    const title = world.cluster?.name ?? levelTitle;
    stop.current();
    stop.current = startFailureTest(world, (next) => {
      setProgress(next);
      if (next.status === 'finished')
        exportReport(
          session,
          { title, cluster: { world, trials: next.trials } },
          `${title.toLowerCase()}-report`,
        );
    });
  };
  const describe = ({ status, trials, total }: FailureTestProgress) =>
    status === 'running'
      ? t('failure-test:progress', countTrials(trials, total))
      : t(status === 'finished' ? 'export.done' : 'export.failed');
  return (
    <section className="side-part" aria-labelledby="sandbox-report">
      <h2 className="app-eyebrow" id="sandbox-report">
        {t('export.title')}
      </h2>
      <div className="app-row">
        <ActionButton size="small" onPress={() => void start()}>
          {t('export.report')}
        </ActionButton>
      </div>
      <p className="side-quiet" role="status" aria-busy={progress?.status === 'running'}>
        {progress === null ? t('export.hint') : describe(progress)}
      </p>
    </section>
  );
}
