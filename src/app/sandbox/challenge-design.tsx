import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { type OpenGameResult, openSandboxGame } from '../game/active-game.ts';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { CHALLENGE_DESIGN, toSandboxLevelId } from '../platform/routes/sandbox-designs.ts';
import { type AppServices, useServices } from '../platform/services.ts';
import { readCurrentRun } from '../platform/store/runs.ts';
import { readSandboxOrigin } from '../platform/store/sandbox-origin.ts';
import { NoticePage } from '../shell/notice-page.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';

/** Resumes the design that was opened from a challenge, with the level that its save contains. */
export async function openChallengeDesign(
  services: AppServices,
): Promise<OpenGameResult | { readonly kind: 'none' }> {
  const run = await readCurrentRun(services.storage, toSandboxLevelId(CHALLENGE_DESIGN));
  if (run === null) return { kind: 'none' };
  const opened = await openAnySave(run.save, () => null);
  if (!opened.ok) return { kind: 'saveProblem', error: opened.error, save: run.save };
  return openSandboxGame(services, opened.value.level, opened.value.seed);
}

export function ChallengeGoal({ level }: { readonly level: CompiledLevel }) {
  const { t } = useTranslation('sandbox');
  const { storage } = useServices();
  const origin = useResolvedValue(() => readSandboxOrigin(storage), level.hash);
  return (
    <section className="goal sandbox-goal" aria-label={t('title')}>
      <p className="goal-title">{useCompiledLevelTitle(level).title}</p>
      {origin !== null && (
        <a className="app-button" data-size="small" href={origin}>
          {t('challenge.back')}
        </a>
      )}
      <p className="goal-next">{t('challenge.suggestion')}</p>
    </section>
  );
}

export function NoChallengeDesign() {
  const { t } = useTranslation('sandbox');
  const link = (
    <a className="app-button" data-kind="primary" href={hrefOf({ screen: 'sandbox', design: null })}>
      {t('challenge.toList')}
    </a>
  );
  return (
    <NoticePage tone="warning" title={t('challenge.missingTitle')} actions={link}>
      <p>{t('challenge.missingBody')}</p>
    </NoticePage>
  );
}
