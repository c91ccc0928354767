import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { formatDuration, formatNumber } from '#i18n';
import { getLevelActivity, type Session } from '#session';
import { type ModeId, modes } from '../../game/modes.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { Card } from '../../shell/controls/card.tsx';
import { CopyButton } from '../../shell/controls/copy-button.tsx';
import { TextArea } from '../../shell/controls/input.tsx';
import { formatDesignScores } from '../../shell/design-scores-text.ts';
import { useLevelTitle } from '../../shell/level-title.ts';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';

/** Shows the result as copyable text, with a link to the same level and seed. */
export function ShareResultCard({ session, mode }: { readonly session: Session; readonly mode: ModeId }) {
  const { t } = useTranslation(['debrief', 'app']);
  const title = useLevelTitle(session.level.id);
  const report = session.report();
  // A link to a custom level would not work in another browser.
  if (!levelIndex.some(({ id }) => id === session.level.id)) return null;
  // A class's shared seed is its PIN, which the link would publish together with the server's address.
  if (modes[mode].clock === 'class') return null;
  const screen = getLevelActivity(session.level).needsBriefing ? 'briefing' : 'play';
  const link = new URL(hrefOf({ screen, levelId: session.level.id, seed: session.seed }), location.href);
  const medal = report.outcome === 'won' ? t(`app:medal.${report.medal}`) : t('debrief:share.lost');
  const result = report.design
    ? `${medal} · ${formatDesignScores(report.design)}`
    : t('debrief:share.result', {
        medal,
        minutes: formatNumber(report.lostUserMs / USER_MS_PER_MINUTE),
        duration: formatDuration(report.endedAtMs),
      });
  const text = [`Cluster Room · ${title}`, result, link.href].join('\n');
  return (
    <Card as="section" className="debrief-card" aria-labelledby="share">
      <h2 id="share">{t('debrief:share.title')}</h2>
      <p className="app-text">{t('debrief:share.body')}</p>
      <TextArea aria-labelledby="share" readOnly rows={4} value={text} />
      <CopyButton text={text}>{t('debrief:share.copy')}</CopyButton>
    </Card>
  );
}
