import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { readSandboxOrigin } from '../platform/store/sandbox-origin.ts';
import { LinkButton } from '../shell/controls/button.tsx';
import { NoticePage } from '../shell/notice-page.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';

export function ChallengeGoal({ level }: { readonly level: CompiledLevel }) {
  const { t } = useTranslation('sandbox');
  const { storage } = useServices();
  const origin = useResolvedValue(() => readSandboxOrigin(storage), level.hash);
  return (
    <section className="goal sandbox-goal" aria-label={t('title')}>
      <p className="goal-title">{useCompiledLevelTitle(level).title}</p>
      {origin !== null && (
        <LinkButton size="small" href={origin}>
          {t('challenge.back')}
        </LinkButton>
      )}
      <p className="goal-next">{t('challenge.suggestion')}</p>
    </section>
  );
}

export function NoChallengeDesign() {
  const { t } = useTranslation('sandbox');
  const link = (
    <LinkButton kind="primary" href={hrefOf({ screen: 'sandbox', sandboxId: null })}>
      {t('challenge.toList')}
    </LinkButton>
  );
  return (
    <NoticePage tone="warning" title={t('challenge.missingTitle')} actions={link}>
      <p>{t('challenge.missingBody')}</p>
    </NoticePage>
  );
}
